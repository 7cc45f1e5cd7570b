#include "store/log/audit_words.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <cstdint>

#include "core/events/visit.h"
#include "store/log/user_actions.h"

// A payload is walked in its encoded form, which holds only the fields that are set. To encode it and read that takes
// less time than to ask reflection about each field.

namespace esaas::store {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::io::CodedInputStream;
using Wire = google::protobuf::internal::WireFormatLite;

void add_message(const Descriptor& type, CodedInputStream& encoded, WordSet& words);

void add_enum(const EnumDescriptor& type, int number, WordSet& words) {
  if (const auto* value = type.FindValueByNumber(number)) return words.add_words_of(value->name());
  words.add_words_of("UNKNOWN_ENUM_VALUE_" + type.name() + "_" + std::to_string(number));
}

void add_varint(const FieldDescriptor& field, std::uint64_t value, WordSet& words) {
  switch (field.type()) {
    case FieldDescriptor::TYPE_ENUM: return add_enum(*field.enum_type(), static_cast<int>(value), words);
    case FieldDescriptor::TYPE_INT32:
    case FieldDescriptor::TYPE_INT64: return words.add_words_of(std::to_string(static_cast<std::int64_t>(value)));
    case FieldDescriptor::TYPE_UINT32:
    case FieldDescriptor::TYPE_UINT64: return words.add_words_of(std::to_string(value));
    default: return;  // a flag says all by its name; events have no other numbers (audit_words_test.cc)
  }
}

/// A message, a text, or a list of numbers.
void add_delimited(const FieldDescriptor& field, FieldDescriptor::Type type, CodedInputStream& encoded,
                   WordSet& words) {
  const auto outer = encoded.ReadLengthAndPushLimit();
  if (type == FieldDescriptor::TYPE_MESSAGE) {
    add_message(*field.message_type(), encoded, words);
  } else if (type == FieldDescriptor::TYPE_STRING) {
    const void* text = nullptr;
    int size = 0;
    encoded.GetDirectBufferPointerInline(&text, &size);
    words.add_words_of({static_cast<const char*>(text), static_cast<std::size_t>(size)});
    encoded.Skip(size);
  } else {
    for (std::uint64_t value = 0; encoded.ReadVarint64(&value);) add_varint(field, value, words);
  }
  encoded.PopLimit(outer);
}

void add_message(const Descriptor& type, CodedInputStream& encoded, WordSet& words) {
  while (const std::uint32_t tag = encoded.ReadTag()) {
    const FieldDescriptor* field = type.FindFieldByNumber(Wire::GetTagFieldNumber(tag));
    const auto field_type = field != nullptr ? field->type() : FieldDescriptor::TYPE_BYTES;
    if (field_type == FieldDescriptor::TYPE_BYTES) {  // hashes, keys, signatures; what a newer program wrote
      Wire::SkipField(&encoded, tag);
      continue;
    }
    words.add_words_of(field->name());
    switch (std::uint64_t value = 0; Wire::GetTagWireType(tag)) {
      case Wire::WIRETYPE_LENGTH_DELIMITED: add_delimited(*field, field_type, encoded, words); break;
      case Wire::WIRETYPE_VARINT:
        if (encoded.ReadVarint64(&value)) add_varint(*field, value, words);
        break;
      default: Wire::SkipField(&encoded, tag);
    }
  }
}

void add_payload(const google::protobuf::Message& payload, WordSet& words) {
  const std::string bytes = payload.SerializeAsString();
  CodedInputStream encoded(reinterpret_cast<const std::uint8_t*>(bytes.data()), static_cast<int>(bytes.size()));
  add_message(*payload.GetDescriptor(), encoded, words);
}

}  // namespace

void add_words_of_action(const event::Event& event, WordSet& words) {
  for (const std::string* text : {&event.actor().name(), &event.actor().via(), &event.actor().address(),
                                  &event.actor().url(), &event.tenant(), &event.cluster(), &event.operation_id()}) {
    words.add_words_of(*text);
  }
  words.add_words_of(action_of(event));
  event::visit(event, [&](const google::protobuf::Message& payload) { add_payload(payload, words); });
}

std::vector<std::string> words_of_action(const event::Event& event) {
  WordSet set;
  add_words_of_action(event, set);
  std::vector<std::string> words(set.words().begin(), set.words().end());
  std::ranges::sort(words);
  return words;
}

}  // namespace esaas::store
