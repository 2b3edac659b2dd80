<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent><groupId>example</groupId><artifactId>libraries</artifactId><version>1</version></parent>
    <artifactId>stored</artifactId>
    <dependencies>
        <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId></dependency>
        <dependency><groupId>org.springframework</groupId><artifactId>spring-tx</artifactId></dependency>
        <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-jpa</artifactId></dependency>
        <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId></dependency>
        <dependency><groupId>org.springframework.batch</groupId><artifactId>spring-batch-infrastructure</artifactId></dependency>
        <dependency><groupId>org.mybatis</groupId><artifactId>mybatis</artifactId><version>3.6.0</version></dependency>
        <dependency><groupId>org.mybatis</groupId><artifactId>mybatis-spring</artifactId><version>4.1.0</version></dependency>
        <dependency><groupId>org.jooq</groupId><artifactId>jooq</artifactId><version>${jooq.version}</version></dependency>
        <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId></dependency>
        <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-sqlobject</artifactId><version>3.55.0</version></dependency>
        <dependency><groupId>commons-dbutils</groupId><artifactId>commons-dbutils</artifactId><version>1.8.1</version></dependency>
    </dependencies>
</project>
