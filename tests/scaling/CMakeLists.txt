esaas_test(scaling_test SOURCES autoscaler_test.cc real_load_test.cc DEPS esaas_scaling esaas_source_dir fmt::fmt)
