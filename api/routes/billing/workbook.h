#pragma once
// Workbook: records as an .xlsx file. Numbers are numbers, moments are dates, and each text stays one, whatever a
// spreadsheet would take it for. A sheet that is full goes on in the next. Holds one row in memory. One thread.

#include <boost/json/object.hpp>

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::api {

class Workbook {
 public:
  /// `moments`: the members that are RFC 3339 times. The file is there once `finish` has been called.
  Workbook(const std::string& path, std::set<std::string_view> moments);
  ~Workbook();
  Workbook(const Workbook&) = delete;
  Workbook& operator=(const Workbook&) = delete;

  /// The members of a sheet's first record are its columns.
  void add(const boost::json::object& record);
  /// kInternal: it cannot be written. Nothing may be added afterwards.
  Result<void> finish();

 private:
  struct Book;
  void begin_sheet(const boost::json::object& record);
  void write(std::uint16_t column, std::string_view name, const boost::json::value& value);

  const std::string path_;
  const std::set<std::string_view> moments_;
  std::unique_ptr<Book> book_;
};

/// The bytes of a workbook of these JSON lines. Errors: those of `finish`.
Result<std::string> workbook_of(std::string_view lines, std::set<std::string_view> moments);

}  // namespace esaas::api
