# On a bare Debian that is made from its packages, which needs root.
esaas_script_test(package_test gate package_test.py ${PROJECT_BINARY_DIR})
esaas_script_test(booted_test booted booted_test.py ${PROJECT_BINARY_DIR})
esaas_script_test(booted_kubernetes_test booted booted_kubernetes_test.py)
esaas_script_test(from_clone_test booted from_clone_test.py)
set_tests_properties(booted_test booted_kubernetes_test from_clone_test PROPERTIES TIMEOUT 3000)
esaas_script_test(image_test kubernetes image_test.py ${PROJECT_BINARY_DIR})
set_tests_properties(image_test PROPERTIES TIMEOUT 2400 RESOURCE_LOCK kubernetes)
