#include "core/events/storable.h"

#include <google/protobuf/descriptor.h>

#include <string>

#include "core/base/fields.h"
#include "core/base/text.h"

namespace esaas::event {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

void mend_text(Message& message, const Reflection& reflection, const FieldDescriptor& field) {
  std::string scratch;
  if (!field.is_repeated()) {
    const std::string& text = reflection.GetStringReference(message, &field, &scratch);
    if (!is_valid_utf8(text)) reflection.SetString(&message, &field, to_valid_utf8(text));
    return;
  }
  for (int i = 0; i < reflection.FieldSize(message, &field); ++i) {
    const std::string& text = reflection.GetRepeatedStringReference(message, &field, i, &scratch);
    if (!is_valid_utf8(text)) reflection.SetRepeatedString(&message, &field, i, to_valid_utf8(text));
  }
}

void mend(Message& message) {
  const Reflection& reflection = *message.GetReflection();
  for_each_field(message, reflection, [&](const FieldDescriptor& field) {
    if (field.type() == FieldDescriptor::TYPE_STRING) mend_text(message, reflection, field);
    if (field.type() != FieldDescriptor::TYPE_MESSAGE) return;
    if (field.is_repeated()) {
      for (int i = reflection.FieldSize(message, &field); i-- > 0;)
        mend(*reflection.MutableRepeatedMessage(&message, &field, i));
    } else if (reflection.HasField(message, &field)) {
      mend(*reflection.MutableMessage(&message, &field));
    }
  });
}

}  // namespace

void make_storable(Event& event) { mend(event); }

}  // namespace esaas::event
