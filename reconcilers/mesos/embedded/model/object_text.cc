#include "reconcilers/mesos/embedded/model/object_text.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cmath>
#include <map>
#include <string_view>
#include <vector>

#include "reconcilers/mesos/embedded/model/resources.h"

namespace esaas::embedded {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// What is set, in the order in which Mesos declares it. That is mostly the order of the numbers.
std::vector<const FieldDescriptor*> fields_of(const Message& message) {
  static const std::map<std::string_view, std::vector<int>> kOrders = {
      {"Resource", {12, 1, 2, 3, 4, 5, 6, 11, 8, 13, 7, 9, 10}},
      {"ReservationInfo", {4, 3, 1, 2}},
      {"Volume", {3, 1, 2}},
  };
  std::vector<const FieldDescriptor*> fields;
  message.GetReflection()->ListFields(message, &fields);
  const auto order = kOrders.find(message.GetDescriptor()->name());
  if (order == kOrders.end()) return fields;
  const auto place = [&](const FieldDescriptor* field) {
    return std::find(order->second.begin(), order->second.end(), field->number());
  };
  std::stable_sort(fields.begin(), fields.end(),
                   [&](const auto* left, const auto* right) { return place(left) < place(right); });
  return fields;
}

std::string quoted(const std::string& text) { return boost::json::serialize(boost::json::string_view(text)); }

std::string number(double value) {
  const std::string text = milli_to_text(std::llround(value * 1000.0));
  return text.find('.') == std::string::npos ? text + ".0" : text;
}

std::string to_json(const Message& message);

/// `index` only counts in a list.
std::string to_json(const Message& message, const FieldDescriptor* field, int index) {
  const auto* reflection = message.GetReflection();
  const bool is_list = field->is_repeated();
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return to_json(is_list ? reflection->GetRepeatedMessage(message, field, index)
                             : reflection->GetMessage(message, field));
    case FieldDescriptor::CPPTYPE_STRING:
      return quoted(is_list ? reflection->GetRepeatedString(message, field, index)
                            : reflection->GetString(message, field));
    case FieldDescriptor::CPPTYPE_ENUM: return quoted(std::string(reflection->GetEnum(message, field)->name()));
    case FieldDescriptor::CPPTYPE_DOUBLE: return number(reflection->GetDouble(message, field));
    case FieldDescriptor::CPPTYPE_UINT64: return std::to_string(reflection->GetUInt64(message, field));
    default: return "null";  // a resource has no others
  }
}

std::string to_json(const Message& message) {
  std::string text;
  for (const FieldDescriptor* field : fields_of(message)) {
    text += (text.empty() ? "" : ",") + quoted(std::string(field->name())) + ":";
    if (!field->is_repeated()) {
      text += to_json(message, field, 0);
      continue;
    }
    std::string list;
    for (int index = 0; index < message.GetReflection()->FieldSize(message, field); ++index) {
      list += (index == 0 ? "" : ",") + to_json(message, field, index);
    }
    text += "[" + list + "]";
  }
  return "{" + text + "}";
}

}  // namespace

std::string object_text(const std::string& value, const wire::Resource& resource) {
  return "{\"value\":" + quoted(value) + ",\"resource\":" + to_json(resource) + "}";
}

}  // namespace esaas::embedded
