#pragma once
// A walk over the fields of a message. Pure.

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

namespace esaas {

/// Calls `visit(field)` for each field outside of a oneof, set or not, and for the member of each oneof that is set.
/// Reflection::ListFields asks each member of a oneof, of which an event has more than a hundred, and allocates.
template <typename Visit>
void for_each_field(const google::protobuf::Message& message, const google::protobuf::Reflection& reflection,
                    const Visit& visit) {
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  for (int i = 0; i < type.field_count();) {
    const google::protobuf::FieldDescriptor* field = type.field(i);
    const google::protobuf::OneofDescriptor* oneof = field->containing_oneof();
    if (oneof != nullptr) field = reflection.GetOneofFieldDescriptor(message, oneof);
    if (field != nullptr) visit(*field);
    i += oneof == nullptr ? 1 : oneof->field_count();  // its members are consecutive
  }
}

}  // namespace esaas
