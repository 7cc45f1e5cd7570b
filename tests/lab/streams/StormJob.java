import java.util.Base64;
import java.util.Map;
import org.apache.http.Header;
import org.apache.http.message.BasicHeader;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.elasticsearch.bolt.EsIndexBolt;
import org.apache.storm.elasticsearch.common.DefaultEsTupleMapper;
import org.apache.storm.elasticsearch.common.EsConfig;
import org.apache.storm.kafka.spout.KafkaSpout;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Copies the messages of a topic into an index of a secured cluster. */
public class StormJob {
  /** EsIndexBolt sends Latin-1, so other characters need the escapes of JSON. */
  static String ascii(String json) {
    StringBuilder escaped = new StringBuilder();
    json.chars().forEach(one -> escaped.append(one < 128 ? String.valueOf((char) one) : String.format("\\u%04x", one)));
    return escaped.toString();
  }

  public static void main(String[] arguments) throws Exception {
    Map<String, String> given = System.getenv();
    String index = given.get("ESAAS_PARAMETER_INDEX");
    String label = arguments[0];
    var kafka = KafkaSpoutConfig.builder(given.get("ESAAS_KAFKA_BROKERS"), given.get("ESAAS_KAFKA_TOPICS").split(","))
        .setProp("group.id", given.get("ESAAS_KAFKA_GROUP"))
        .setOffsetCommitPeriodMs(1000)
        .setRecordTranslator(
            message -> new Values(ascii(message.value().replace("}", ",\"label\":\"" + label + "\"}")), index, "_doc",
                message.partition() + "-" + message.offset()),
            new Fields("source", "index", "type", "id"));
    String login = Base64.getEncoder().encodeToString((given.get("ESAAS_USER") + ":" + given.get("ESAAS_PASSWORD")).getBytes());
    EsConfig cluster = new EsConfig(given.get("ESAAS_URLS").split(","))
        .withDefaultHeaders(new Header[] {
            new BasicHeader("Authorization", "Basic " + login), new BasicHeader("Content-Type", "application/json")});
    TopologyBuilder topology = new TopologyBuilder();
    topology.setSpout("kafka", new KafkaSpout<>(kafka.build()));
    topology.setBolt("cluster", new EsIndexBolt(cluster, new DefaultEsTupleMapper())).shuffleGrouping("kafka");
    StormSubmitter.submitTopology("copy", new Config(), topology.createTopology());
  }
}
