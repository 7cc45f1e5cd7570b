import java.util.Map;
import org.apache.spark.api.java.function.VoidFunction2;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;

/** Copies the messages of a topic into an index of a secured cluster. */
public class SparkJob {
  public static void main(String[] arguments) throws Exception {
    Map<String, String> given = System.getenv();
    SparkSession.builder().getOrCreate().readStream().format("kafka")
        .option("kafka.bootstrap.servers", given.get("ESAAS_KAFKA_BROKERS"))
        .option("subscribe", given.get("ESAAS_KAFKA_TOPICS"))
        .option("startingOffsets", "earliest")
        .load()
        .selectExpr("get_json_object(string(value), '$.id') AS id")
        .withColumn("label", functions.lit(arguments[0]))
        .writeStream().queryName("copy")
        // The streaming sink of this connector is older than Spark 3.5.
        .foreachBatch((VoidFunction2<Dataset<Row>, Long>) (batch, number) -> batch.write().format("es").mode("append")
            .option("es.nodes", given.get("ESAAS_ADDRESSES"))
            .option("es.nodes.wan.only", true)
            .option("es.net.ssl", true)
            .option("es.net.http.auth.user", given.get("ESAAS_USER"))
            .option("es.net.http.auth.pass", given.get("ESAAS_PASSWORD"))
            .option("es.mapping.id", "id")
            .save(given.get("ESAAS_PARAMETER_INDEX")))
        .start()
        .awaitTermination();
  }
}
