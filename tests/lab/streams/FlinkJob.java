import java.util.Map;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;

/** Copies the messages of a topic into an index. It starts at the oldest, so only a checkpoint keeps it from reading them again. */
public class FlinkJob {
  public static void main(String[] arguments) {
    Map<String, String> given = System.getenv();
    TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.inStreamingMode());
    tables.executeSql("""
        CREATE TABLE messages (id STRING) WITH ('connector' = 'kafka', 'format' = 'json', 'scan.startup.mode' = 'earliest-offset',
          'properties.bootstrap.servers' = '%s', 'topic' = '%s', 'properties.group.id' = '%s')"""
        .formatted(given.get("ESAAS_KAFKA_BROKERS"), given.get("ESAAS_KAFKA_TOPICS"), given.get("ESAAS_KAFKA_GROUP")));
    tables.executeSql("""
        CREATE TABLE documents (id STRING, label STRING, PRIMARY KEY (id) NOT ENFORCED)
          WITH ('connector' = 'elasticsearch-7', 'hosts' = '%s', 'index' = '%s')"""
        .formatted(given.get("ESAAS_URLS").replace(',', ';'), given.get("ESAAS_PARAMETER_INDEX")));
    tables.executeSql("INSERT INTO documents SELECT id, '%s' FROM messages".formatted(arguments[0]));
  }
}
