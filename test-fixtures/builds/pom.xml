<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.fencing</groupId>
        <artifactId>fencing-parent</artifactId>
        <version>0.5.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>fencing-test-builds</artifactId>
    <packaging>pom</packaging>

    <name>Builds that use Fencing</name>
    <description>Builds projects with the packaged artifacts. As a module, this runs while test-fixtures compiles.</description>

    <properties>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-runtime-core</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-maven-plugin</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>dev.fencing.gradle.plugin</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- Uses the built artifacts from outside the checkout, where neither this POM nor .mvn applies. -->
                <artifactId>maven-invoker-plugin</artifactId>
                <configuration>
                    <cloneProjectsTo>${java.io.tmpdir}/fencing-consumer-${session.request.startTime.time}</cloneProjectsTo>
                    <localRepositoryPath>${project.build.directory}/local-repo</localRepositoryPath>
                    <settingsFile>../goals/src/it/settings.xml</settingsFile>
                    <mergeUserSettings>true</mergeUserSettings>
                    <mavenOpts>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${test.huge-pages}</mavenOpts>
                    <extraArtifacts>
                        <extraArtifact>dev.fencing:fencing-annotations:${project.version}:jar:sources</extraArtifact>
                        <extraArtifact>dev.fencing:fencing-runtime-core:${project.version}:jar:sources</extraArtifact>
                        <extraArtifact>dev.fencing:fencing-checker:${project.version}:jar:sources</extraArtifact>
                        <extraArtifact>dev.fencing:fencing-maven-plugin:${project.version}:jar:sources</extraArtifact>
                        <extraArtifact>dev.fencing:fencing-maven-plugin:${project.version}:jar:cli</extraArtifact>
                    </extraArtifacts>
                    <scriptVariables>
                        <version>${project.version}</version>
                        <repository>${project.build.directory}/local-repo</repository>
                        <javadoc>false</javadoc>
                    </scriptVariables>
                    <goals>
                        <goal>compiler:compile</goal>
                        <goal>fencing:check</goal>
                    </goals>
                    <postBuildHookScript>verify</postBuildHookScript>
                    <streamLogsOnFailures>true</streamLogsOnFailures>
                    <failIfNoProjects>false</failIfNoProjects>
                    <skipInvocation>${consumer.skip}</skipInvocation>
                    <skipInstallation>${consumer.skip}</skipInstallation>
                </configuration>
                <executions>
                    <execution>
                        <id>consumer</id>
                        <goals>
                            <goal>install</goal>
                            <goal>run</goal>
                        </goals>
                    </execution>
                    <execution>
                        <id>spring-sample</id>
                        <goals>
                            <goal>install</goal>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <projectsDirectory>../samples</projectsDirectory>
                            <pomIncludes>
                                <pomInclude>spring-jpa-service/pom.xml</pomInclude>
                            </pomIncludes>
                            <cloneProjectsTo>${project.build.directory}/spring-sample</cloneProjectsTo>
                            <cloneClean>true</cloneClean>
                            <extraArtifacts combine.self="override"/>
                            <goals>
                                <goal>verify</goal>
                            </goals>
                            <skipInvocation>${invoker.skip}</skipInvocation>
                            <skipInstallation>${invoker.skip}</skipInstallation>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The consumer also checks the Javadoc jars, which this profile builds. -->
            <id>lint</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-invoker-plugin</artifactId>
                        <configuration>
                            <extraArtifacts combine.children="append">
                                <extraArtifact>dev.fencing:fencing-annotations:${project.version}:jar:javadoc</extraArtifact>
                                <extraArtifact>dev.fencing:fencing-runtime-core:${project.version}:jar:javadoc</extraArtifact>
                                <extraArtifact>dev.fencing:fencing-checker:${project.version}:jar:javadoc</extraArtifact>
                                <extraArtifact>dev.fencing:fencing-maven-plugin:${project.version}:jar:javadoc</extraArtifact>
                            </extraArtifacts>
                            <scriptVariables>
                                <javadoc>true</javadoc>
                            </scriptVariables>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Builds the Spring sample on Boot 3 instead of Boot 4; see CONTRIBUTING.md. -->
            <id>boot3</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-invoker-plugin</artifactId>
                        <configuration>
                            <profiles>
                                <profile>boot3</profile>
                            </profiles>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <id>boot3.2</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-invoker-plugin</artifactId>
                        <configuration>
                            <profiles>
                                <profile>boot3.2</profile>
                            </profiles>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Builds the consumer with a new local repository, so that Fencing can come only from the staged folder. -->
            <id>release</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-invoker-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>staged-release</id>
                                <phase>deploy</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <cloneProjectsTo>${java.io.tmpdir}/fencing-consumer-staged-${session.request.startTime.time}</cloneProjectsTo>
                                    <localRepositoryPath>${project.build.directory}/repo-${session.request.startTime.time}</localRepositoryPath>
                                    <settingsFile>src/it/staged-settings.xml</settingsFile>
                                    <scriptVariables>
                                        <repository>${release.folder}</repository>
                                        <javadoc>true</javadoc>
                                    </scriptVariables>
                                    <preBuildHookScript>staged</preBuildHookScript>
                                    <skipInvocation>false</skipInvocation>
                                    <failIfNoProjects>true</failIfNoProjects>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
