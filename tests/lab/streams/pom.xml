<!-- Storm and its connectors, as .ci/fetch-streams fetches them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>esaas</groupId>
  <artifactId>storm-lab</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.7.0</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-elasticsearch</artifactId><version>2.7.0</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-kafka-client</artifactId><version>2.7.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.6.2</version></dependency>
  </dependencies>
</project>
