<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.fencing.it</groupId>
        <artifactId>reactor</artifactId>
        <version>1</version>
    </parent>
    <artifactId>domain</artifactId>
    <properties>
        <checker.options>-XepOpt:Fencing:Tables=shelf</checker.options>
    </properties>
    <dependencies>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-annotations</artifactId>
            <version>@project.version@</version>
        </dependency>
        <dependency>
            <groupId>org.springframework.data</groupId>
            <artifactId>spring-data-commons</artifactId>
            <version>@spring-data-jpa.version@</version>
        </dependency>
    </dependencies>
</project>
