esaas_test(controller_test
  SOURCES agents_test.cc companions_test.cc controller_fixture.cc controller_maintenance_test.cc controller_test.cc digests_test.cc dropped_secrets_test.cc fake_ports.cc growth_test.cc holds_test.cc
          large_fleet_test.cc lost_agent_test.cc
          mesos_intents_test.cc mesos_outcomes_test.cc offer_pool_test.cc offer_view_test.cc orphans_test.cc proxy_certificates_test.cc quota_test.cc requests_test.cc reservations_test.cc task_container_test.cc transient_places_test.cc
  DEPS esaas_loop
  PRECOMPILED wire)

esaas_test(standby_test SOURCES standby_test.cc DEPS esaas_standby esaas_store_samples)
