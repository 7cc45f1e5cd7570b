#include "store/log/audit_words.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>

#include "core/base/fields.h"
#include "store/log/user_actions.h"

namespace esaas::store {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

void append_message(const Message& message, WordSet& words);

void append_value(const Message& message, const Reflection& of, const FieldDescriptor& field, int index,
                  WordSet& words) {
  const bool many = field.is_repeated();
  std::string scratch;
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      words.add_words_of(many ? of.GetRepeatedStringReference(message, &field, index, &scratch)
                              : of.GetStringReference(message, &field, &scratch));
      break;
    case FieldDescriptor::CPPTYPE_MESSAGE:
      append_message(many ? of.GetRepeatedMessage(message, &field, index) : of.GetMessage(message, &field), words);
      break;
    case FieldDescriptor::CPPTYPE_ENUM:
      words.add_words_of((many ? of.GetRepeatedEnum(message, &field, index) : of.GetEnum(message, &field))->name());
      break;
    case FieldDescriptor::CPPTYPE_INT32:
      words.add_words_of(
          std::to_string(many ? of.GetRepeatedInt32(message, &field, index) : of.GetInt32(message, &field)));
      break;
    case FieldDescriptor::CPPTYPE_UINT32:
      words.add_words_of(
          std::to_string(many ? of.GetRepeatedUInt32(message, &field, index) : of.GetUInt32(message, &field)));
      break;
    case FieldDescriptor::CPPTYPE_INT64:
      words.add_words_of(
          std::to_string(many ? of.GetRepeatedInt64(message, &field, index) : of.GetInt64(message, &field)));
      break;
    case FieldDescriptor::CPPTYPE_UINT64:
      words.add_words_of(
          std::to_string(many ? of.GetRepeatedUInt64(message, &field, index) : of.GetUInt64(message, &field)));
      break;
    default: break;  // a flag says all by its name
  }
}

void append_message(const Message& message, WordSet& words) {
  const Reflection& of = *message.GetReflection();
  for_each_field(message, of, [&](const FieldDescriptor& field) {
    const int count =
        field.is_repeated() ? of.FieldSize(message, &field) : static_cast<int>(of.HasField(message, &field));
    if (count == 0 || field.type() == FieldDescriptor::TYPE_BYTES) return;  // hashes, keys, signatures
    words.add_words_of(field.name());
    for (int index = 0; index < count; ++index) append_value(message, of, field, index, words);
  });
}

}  // namespace

void add_words_of_action(const event::Event& event, WordSet& words) {
  for (const std::string* text : {&event.actor().name(), &event.actor().address(), &event.actor().url(),
                                  &event.tenant(), &event.cluster(), &event.operation_id()}) {
    words.add_words_of(*text);
  }
  words.add_words_of(action_of(event));
  const FieldDescriptor* payload = event.GetDescriptor()->FindFieldByNumber(static_cast<int>(event.payload_case()));
  if (payload != nullptr) append_message(event.GetReflection()->GetMessage(event, payload), words);
}

std::vector<std::string> words_of_action(const event::Event& event) {
  WordSet set;
  add_words_of_action(event, set);
  std::vector<std::string> words(set.words().begin(), set.words().end());
  std::ranges::sort(words);
  return words;
}

}  // namespace esaas::store
