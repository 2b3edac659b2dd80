<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent><groupId>example</groupId><artifactId>libraries</artifactId><version>1</version></parent>
    <artifactId>unmodelled</artifactId>
    <dependencies>
        <dependency><groupId>cn.hutool</groupId><artifactId>hutool-all</artifactId><version>5.8.32</version></dependency>
        <dependency><groupId>com.jfinal</groupId><artifactId>activerecord</artifactId><version>5.2.2</version></dependency>
        <dependency><groupId>org.eclipse.persistence</groupId><artifactId>org.eclipse.persistence.core</artifactId><version>4.0.4</version></dependency>
        <dependency><groupId>org.flowable</groupId><artifactId>flowable-engine</artifactId><version>7.1.0</version></dependency>
    </dependencies>
</project>
