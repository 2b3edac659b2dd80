<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>kotlin-modules</artifactId><version>1</version></parent>
  <artifactId>store</artifactId>
</project>
