# Companions with real Kafka, rsyslog, carbon and exporter.
esaas_story(companions e2e companions indexer 2.3.3)
foreach(story catalogue following image)
  esaas_story(companions_${story} matrix companions ${story} 2.3.3)
endforeach()
foreach(version 8.19.0 opensearch-2.19.4)
  esaas_story(companions_secured_${version} matrix companions secured ${version})
endforeach()
esaas_story(kafka_lag matrix kafka_lag $<TARGET_FILE:read_lag>)
