# The life of a cluster, and what runs beside its nodes.
story(main_job e2e main_job)
story(elasticsearch_operations gate elasticsearch_operations)
story(second_chance gate second_chance)
story(former_source copies former_source)
story(take_over_2 stories take_over 2.3.3)
story(take_over_secured opensearch take_over_secured)
story(take_over_x_pack elasticsearch-8-9 take_over_x_pack)
story(take_over_7 stories take_over 7.17.28)
foreach(name life_cycle stale_copy restored_secrets preemptible_node repositories two_installations owners_settings)
  story(${name} stories ${name})
endforeach()

foreach(version 2.3.3 7.17.28)
  story(failed_move_${version} faults failed_move ${version})
endforeach()
story(forced_moves faults forced_moves)
story(abandoned_shard faults abandoned_shard)
story(replaced_master faults replaced_master)
story(damaged_translog faults damaged_translog)

# Tenants are kept apart.
story(isolation gate isolation embedded)
story(noisy_caller gate noisy_caller)
story(limits stories limits)

# Wrong configurations: tried beforehand, explained, and left by a way that keeps the data.
story(rehearsal stories rehearsal)
set_tests_properties(rehearsal_test PROPERTIES TIMEOUT 1800)
story(ways_out stories exits)
story(task_logs stories task_logs)

# Proxies, and programs that others wrote behind them.
story(address e2e address)
story(address_clients_2 stories address_clients 2.3.3 2.4.6)
story(address_clients_7 upgrades address_clients 7.17.28 8.19.0)
set_tests_properties(address_clients_2_test address_clients_7_test PROPERTIES TIMEOUT 2400 RESOURCE_LOCK address_clients)
story(proxy stories proxy)
story(proxy_move stories proxy_move)
story(independent_client_2.3.3 stories independent_client 2.3.3)
story(kibana console kibana)

# Companions with real Kafka, rsyslog, carbon and exporter; from lag to an alert to one more indexer.
story(companions gate companions indexer 2.3.3)
foreach(name catalogue following image)
  story(companions_${name} stories companions ${name} 2.3.3)
endforeach()
story(kafka_lag stories kafka_lag $<TARGET_FILE:read_lag>)
story(signals stories signals)
story(served_marathon gate marathon)

# Nodes and proxies from images, each test with a Docker daemon of its own.
story(containers stories containers embedded)
story(container_tasks stories container_tasks)

story(copies_standby e2e copies standby)
story(copies_life copies copies life)

# What a copy or a standby could lose; losses.md has the table.
story(standby_behind_2.4.6 copies standby_behind 2.4.6)
foreach(name migration dates definitions setup flooded passwords url block mappings slow_master)
  story(copy_${name} copies copy_${name})
endforeach()
foreach(version 2.3.3 8.19.0)
  story(copy_direct_${version} copies copy_direct ${version})
endforeach()

# Dead ends that must have an exit.
story(first_start stories first_start)
story(hung_plan stories hung_plan)
story(no_spare_agent stories no_spare_agent)
story(expired_certificates stories expired_certificates 8.19.0 1)
story(last_writes stories last_writes)
story(last_writes_5.6.16 elasticsearch-2-7 last_writes 5.6.16)
story(lost_keys stories lost_keys opensearch-2.19.1)
