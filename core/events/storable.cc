#include "core/events/storable.h"

#include <google/protobuf/descriptor.h>

#include <map>
#include <string>
#include <vector>

#include "core/base/redaction.h"
#include "core/base/text.h"
#include "core/events/event.pb.h"

namespace esaas::event {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

bool is_storable(std::string_view text) { return is_valid_utf8(text) && !has_token(text); }

std::string to_storable(std::string_view text) { return without_tokens(to_valid_utf8(text)); }

void mend_text(Message& message, const Reflection& reflection, const FieldDescriptor& field) {
  std::string scratch;
  if (!field.is_repeated()) {
    const std::string& text = reflection.GetStringReference(message, &field, &scratch);
    if (!is_storable(text)) reflection.SetString(&message, &field, to_storable(text));
    return;
  }
  for (int i = 0; i < reflection.FieldSize(message, &field); ++i) {
    const std::string& text = reflection.GetRepeatedStringReference(message, &field, i, &scratch);
    if (!is_storable(text)) reflection.SetRepeatedString(&message, &field, i, to_storable(text));
  }
}

/// Where one type of message has text. Asking descriptors for each event costs more than checking the text.
struct TextPlan {
  struct Field {
    const FieldDescriptor* descriptor = nullptr;  ///< null: it holds no text
    const TextPlan* inner = nullptr;              ///< null: it is a string
  };
  const Reflection* reflection = nullptr;
  std::vector<Field> plain;
  std::vector<std::pair<const google::protobuf::OneofDescriptor*, std::vector<Field>>> oneofs;
};
using TextPlans = std::map<const google::protobuf::Descriptor*, TextPlan>;

const TextPlan* plan_of(const google::protobuf::Descriptor* type, TextPlans& plans) {
  TextPlan& plan = plans[type];
  if (plan.reflection != nullptr) return &plan;
  plan.reflection = google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->GetReflection();
  for (int i = 0; i < type->field_count(); ++i) {
    const FieldDescriptor* descriptor = type->field(i);
    TextPlan::Field field;
    if (descriptor->type() == FieldDescriptor::TYPE_STRING) field = {descriptor};
    if (descriptor->type() == FieldDescriptor::TYPE_MESSAGE)
      field = {descriptor, plan_of(descriptor->message_type(), plans)};
    if (const auto* oneof = descriptor->real_containing_oneof()) {
      if (descriptor->index_in_oneof() == 0) plan.oneofs.emplace_back().first = oneof;
      plan.oneofs.back().second.push_back(field);  // its members are consecutive
    } else if (field.descriptor != nullptr) {
      plan.plain.push_back(field);
    }
  }
  return &plan;
}

void mend(Message& message, const TextPlan& plan) {
  const Reflection& reflection = *plan.reflection;
  const auto mend_field = [&](const TextPlan::Field& field) {
    if (field.descriptor == nullptr) return;
    if (field.inner == nullptr) return mend_text(message, reflection, *field.descriptor);
    if (field.descriptor->is_repeated()) {
      for (int i = reflection.FieldSize(message, field.descriptor); i-- > 0;)
        mend(*reflection.MutableRepeatedMessage(&message, field.descriptor, i), *field.inner);
    } else if (reflection.HasField(message, field.descriptor)) {
      mend(*reflection.MutableMessage(&message, field.descriptor), *field.inner);
    }
  };
  for (const TextPlan::Field& field : plan.plain) mend_field(field);
  for (const auto& [oneof, members] : plan.oneofs) {
    if (const auto* set = reflection.GetOneofFieldDescriptor(message, oneof))
      mend_field(members[static_cast<std::size_t>(set->index_in_oneof())]);
  }
}

}  // namespace

void make_storable(Event& event) {
  static TextPlans plans;
  static const TextPlan* const kPlan = plan_of(Event::descriptor(), plans);
  mend(event, *kPlan);
}

}  // namespace esaas::event
