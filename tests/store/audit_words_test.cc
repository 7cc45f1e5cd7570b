// The words of an action are those of all names and values in its payload, for every payload that there is. They are
// stored: who changes them counts up kIndexVersion.

#include "store/log/audit_words.h"

#include <gtest/gtest.h>

#include <random>
#include <set>

#include "core/events/event.pb.h"
#include "store/log/user_actions.h"
#include "store/log/words.h"

namespace esaas::store {
namespace {

/// Sets fields at random, and notes the words of what it has set.
class PayloadFiller {
 public:
  using Message = google::protobuf::Message;
  using Field = google::protobuf::FieldDescriptor;

  explicit PayloadFiller(std::uint32_t seed) : random_(seed) {}

  void fill(Message& message) {
    const auto& type = *message.GetDescriptor();
    for (int i = 0; i < type.field_count(); ++i) {
      const Field* field = type.field(i);
      if (const auto* oneof = field->containing_oneof()) {
        field = oneof->field(below(oneof->field_count()));
        i += oneof->field_count() - 1;
      }
      for (int n = below(field->is_repeated() ? 3 : 2); n > 0; --n) add_value(message, field);
    }
  }
  void note(std::string_view text) { append_words(text, words_); }
  [[nodiscard]] std::vector<std::string> words() const {
    const std::set<std::string> each_once(words_.begin(), words_.end());
    return {each_once.begin(), each_once.end()};
  }

 private:
  int below(int end) { return std::uniform_int_distribution(0, end - 1)(random_); }

  void add_value(Message& message, const Field* field) {
    using Of = google::protobuf::Reflection;
    const Of& of = *message.GetReflection();
    const bool many = field->is_repeated();
    const auto put = [&](auto add, auto set, auto value) {
      (of.*(many ? add : set))(&message, field, std::move(value));
    };
    const auto put_number = [&](auto add, auto set, auto value) {
      put(add, set, value);
      note(std::to_string(value));
    };
    const std::uint64_t bits = random_() | 1U;
    const std::string text = (below(4) == 0 ? "Größe/" : "Some-Text ") + std::to_string(bits);
    if (field->type() == Field::TYPE_BYTES) return put(&Of::AddString, &Of::SetString, text);
    note(field->name());
    switch (field->type()) {
      case Field::TYPE_MESSAGE:
        return fill(many ? *of.AddMessage(&message, field) : *of.MutableMessage(&message, field));
      case Field::TYPE_BOOL: return put(&Of::AddBool, &Of::SetBool, true);
      case Field::TYPE_INT32: return put_number(&Of::AddInt32, &Of::SetInt32, static_cast<std::int32_t>(bits));
      case Field::TYPE_INT64: return put_number(&Of::AddInt64, &Of::SetInt64, static_cast<std::int64_t>(bits));
      case Field::TYPE_UINT32: return put_number(&Of::AddUInt32, &Of::SetUInt32, static_cast<std::uint32_t>(bits));
      case Field::TYPE_UINT64: return put_number(&Of::AddUInt64, &Of::SetUInt64, bits);
      case Field::TYPE_STRING: put(&Of::AddString, &Of::SetString, text); return note(text);
      case Field::TYPE_ENUM:
        put(&Of::AddEnumValue, &Of::SetEnumValue, 1 + below(field->enum_type()->value_count()));  // the last is unknown
        return note(many ? of.GetRepeatedEnum(message, field, of.FieldSize(message, field) - 1)->name()
                         : of.GetEnum(message, field)->name());
      default: FAIL() << field->full_name() << " has a type that audit_words.cc does not read";
    }
  }

  std::mt19937_64 random_;
  std::vector<std::string> words_;
};

TEST(PayloadWords, AreThoseOfAllThatIsSetAndKnown) {
  const auto& payloads = *event::Event::descriptor()->FindOneofByName("payload");
  for (int i = 0; i < payloads.field_count(); ++i) {
    for (std::uint32_t seed = 0; seed < 100; ++seed) {
      event::Event event;
      auto& payload = *event.GetReflection()->MutableMessage(&event, payloads.field(i));
      payload.GetReflection()->MutableUnknownFields(&payload)->AddLengthDelimited(9'999, "newer");
      PayloadFiller filler(seed);
      filler.fill(payload);
      filler.note(action_of(event));
      ASSERT_EQ(words_of_action(event), filler.words()) << event.DebugString();
    }
  }
}

}  // namespace
}  // namespace esaas::store
