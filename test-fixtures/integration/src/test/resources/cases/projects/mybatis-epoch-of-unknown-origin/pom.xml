<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>mybatis-epoch-of-unknown-origin</artifactId>
  <version>1</version>
</project>
