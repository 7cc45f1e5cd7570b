# What the controller serves besides clusters.
story(served_past gate past)
story(served_backup gate backup)
story(served_digests gate digests)
story(served_sinks gate sinks)
story(sign_in gate sign_in)
story(keycloak stories keycloak)
story(full_disk gate full_disk)
story(tutorial gate tutorial)
story(clock stories clock ${clock})
story(partial_changes stories partial_changes)
story(sick_nodes_2 stories sick_nodes 2.3.3)
story(sick_nodes_7 stories sick_nodes 7.17.28)
set_tests_properties(sick_nodes_2_test sick_nodes_7_test PROPERTIES TIMEOUT 1800)

# The web console in a browser: a first visit, then every task in each language and at every width.
story(console e2e console ${clock} first_visit en)
set_tests_properties(console_test PROPERTIES RESOURCE_LOCK console)
foreach(language en zh)
  foreach(name first_visit daily changes administration kibana engines monitoring keeping campaigns)
    story(console_${name}_${language} console console ${clock} ${name} ${language} --every-width)
    set_tests_properties(console_${name}_${language}_test PROPERTIES TIMEOUT 1800 RESOURCE_LOCK console)
  endforeach()
endforeach()

# Made of the API's own description by public generators.
story(generated_client stories generated_client)
story(schemathesis stories schemathesis 10)
story(schemathesis_at_length faults schemathesis 100)
