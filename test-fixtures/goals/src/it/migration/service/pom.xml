<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <groupId>dev.fencing.it</groupId>
    <artifactId>migration-service</artifactId>
    <version>1</version>

    <dependencies>
        <dependency>
            <groupId>dev.fencing.it</groupId>
            <artifactId>migration-schema</artifactId>
            <version>1</version>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <id>production</id>
            <dependencies>
                <dependency>
                    <groupId>org.postgresql</groupId>
                    <artifactId>postgresql</artifactId>
                    <version>42.7.14</version>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
