<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.fencing.it</groupId>
    <artifactId>database</artifactId>
    <version>1</version>
    <packaging>pom</packaging>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <fencing.dialect>h2</fencing.dialect>
    </properties>

    <!-- The database is made anew from schema.sql. It has no guards: H2 compiles them, and finds itself on no class path of Maven's. -->
    <profiles>
        <!-- The driver is a dependency of the plugin, except for the goal jobs, which finds the project's own. -->
        <profile>
            <id>plugin-driver</id>
            <activation>
                <property>
                    <name>!fencing.action</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>dev.fencing</groupId>
                        <artifactId>fencing-maven-plugin</artifactId>
                        <dependencies>
                            <dependency>
                                <groupId>com.h2database</groupId>
                                <artifactId>h2</artifactId>
                                <version>@h2.version@</version>
                            </dependency>
                        </dependencies>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <id>bare</id>
            <properties>
                <fencing.url>jdbc:h2:mem:bare;INIT=RUNSCRIPT FROM 'schema.sql'</fencing.url>
            </properties>
        </profile>
        <profile>
            <id>leases</id>
            <dependencies>
                <dependency>
                    <groupId>com.h2database</groupId>
                    <artifactId>h2</artifactId>
                    <version>@h2.version@</version>
                </dependency>
            </dependencies>
            <properties>
                <fencing.url>jdbc:h2:mem:leases;DB_CLOSE_DELAY=-1;INIT=CREATE TABLE IF NOT EXISTS fencing_lease (id VARCHAR(200) PRIMARY KEY, status VARCHAR(16), run_at TIMESTAMP WITH TIME ZONE, lease_epoch BIGINT, lease_expires_at TIMESTAMP WITH TIME ZONE, worker VARCHAR(100))</fencing.url>
            </properties>
        </profile>
        <!-- The driver fails with a message that quotes the user and the password. -->
        <profile>
            <id>login</id>
            <properties>
                <fencing.serverId>sample-database</fencing.serverId>
                <fencing.url>jdbc:h2:mem:login;INIT=CALL SIGNAL('45000', CURRENT_USER || ' with sample-password')</fencing.url>
            </properties>
        </profile>
    </profiles>

    <build>
        <plugins>
            <plugin>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-maven-plugin</artifactId>
                <version>@project.version@</version>
                <configuration>
                    <tables>inventory:writer_epoch,app.report_line:writer_epoch:REENTRANT</tables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
