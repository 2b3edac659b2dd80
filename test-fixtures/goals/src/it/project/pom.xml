<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.fencing.it</groupId>
    <artifactId>project</artifactId>
    <version>1</version>
    <packaging>pom</packaging>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    </properties>

    <build>
        <plugins>
            <plugin>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-maven-plugin</artifactId>
                <version>@project.version@</version>
                <configuration>
                    <tables>
                        <table>inventory:writer_epoch:STRICT</table>
                        <table>app.report_line:writer_epoch:REENTRANT</table>
                    </tables>
                    <claimTables>jobs:lease_epoch:status:claimed|running:lease_expires_at</claimTables>
                </configuration>
                <executions>
                    <execution>
                        <goals>
                            <goal>check</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
