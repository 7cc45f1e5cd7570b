// UBSan's checks of pointers end in an illegal instruction (decision 0043), whose stack ASan is to print.
// Pages that ASan gave back to the system would be faulted in again at once.

// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): the name is ASan's
extern "C" const char* __asan_default_options() { return "handle_sigill=1:allocator_release_to_os_interval_ms=-1"; }
