<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>kotlin-modules</artifactId><version>1</version></parent>
  <artifactId>ledger</artifactId>
  <dependencies>
    <dependency><groupId>example</groupId><artifactId>store</artifactId><version>1</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
