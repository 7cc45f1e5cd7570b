esaas_script_test(otlp_reader_test unit otlp_test.py $<TARGET_FILE:otlp_writer>)
esaas_script_test(exports_reader_test gate exports_test.py $<TARGET_FILE:export_writer>)
esaas_script_test(export_breaks_test stories export_breaks_test.py $<TARGET_FILE:esaas> $<TARGET_FILE:export_writer>)
esaas_script_test(workbook_reader_test gate workbook_test.py $<TARGET_FILE:esaas> $<TARGET_FILE:export_writer>)
# A company's year, and every invoice of it computed once more by a program that shares nothing with this one.
esaas_script_test(company_year_test stories company_year_test.py $<TARGET_FILE:esaas> $<TARGET_FILE:company_year_writer>)
