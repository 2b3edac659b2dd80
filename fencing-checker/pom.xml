<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.fencing</groupId>
        <artifactId>fencing-parent</artifactId>
        <version>0.16.0</version>
    </parent>

    <artifactId>fencing-checker</artifactId>

    <name>Fencing checker</name>
    <description>Finds unfenced writes in SQL text, and in Java as Error Prone checks.</description>

    <properties>
        <!-- The checks use javac's internal packages, which the release option does not allow. -->
        <maven.compiler.release/>
        <maven.compiler.source>17</maven.compiler.source>
        <maven.compiler.target>17</maven.compiler.target>

        <test.skip>${skipTests}</test.skip>
        <!-- The duration of each fuzz test. -->
        <fuzz.duration>4s</fuzz.duration>
        <fuzz.skip>true</fuzz.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-annotations</artifactId>
        </dependency>
        <!-- The jar has relocated copies, so users do not get these two dependencies. -->
        <dependency>
            <groupId>com.github.jsqlparser</groupId>
            <artifactId>jsqlparser</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm-analysis</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_check_api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_core</artifactId>
            <scope>provided</scope>
        </dependency>

        <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_test_helpers</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>net.jqwik</groupId>
            <artifactId>jqwik</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer-junit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <compilerArgs combine.children="append">
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                        <arg>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-test</id>
                        <configuration>
                            <skipTests>${test.skip}</skipTests>
                            <forkCount>2</forkCount>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Jazzer fuzzes one test per JVM and instruments all its classes. -->
                        <id>fuzz</id>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <!-- A long run gains from the optimising compiler. -->
                            <argLine>${jvm.options} -XX:TieredStopAtLevel=4 -Xmx1g</argLine>
                            <skipTests>${fuzz.skip}</skipTests>
                            <groups>jazzer</groups>
                            <excludedGroups combine.self="override"/>
                            <reuseForks>false</reuseForks>
                            <environmentVariables>
                                <JAZZER_FUZZ>1</JAZZER_FUZZ>
                                <JAZZER_MAX_DURATION>${fuzz.duration}</JAZZER_MAX_DURATION>
                            </environmentVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-enforcer-plugin</artifactId>
                <executions>
                    <execution>
                        <id>dependencies</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <bannedDependencies>
                                    <message>This goes on users' processor paths, so it may depend only on the annotations, and on JSqlParser and ASM, which are relocated.</message>
                                    <excludes>
                                        <exclude>*:*:*:*:compile</exclude>
                                        <exclude>*:*:*:*:runtime</exclude>
                                    </excludes>
                                    <includes>
                                        <include>dev.fencing:fencing-annotations:*:*:compile</include>
                                        <include>org.ow2.asm:*:*:*:compile</include>
                                        <include>com.github.jsqlparser:jsqlparser:*:*:compile</include>
                                    </includes>
                                </bannedDependencies>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <!-- Otherwise a second build would shade the shaded jar. -->
                    <forceCreation>true</forceCreation>
                </configuration>
            </plugin>
            <plugin>
                <!-- Other versions of these libraries may be on the user's processor path. -->
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                    </execution>
                </executions>
                <configuration>
                    <createDependencyReducedPom>false</createDependencyReducedPom>
                    <artifactSet>
                        <includes>
                            <include>com.github.jsqlparser:jsqlparser</include>
                            <include>org.ow2.asm:*</include>
                        </includes>
                    </artifactSet>
                    <filters>
                        <filter>
                            <artifact>com.github.jsqlparser:jsqlparser</artifact>
                            <includes>
                                <include>net/**</include>
                            </includes>
                        </filter>
                        <filter>
                            <artifact>org.ow2.asm:*</artifact>
                            <includes>
                                <include>org/**</include>
                            </includes>
                        </filter>
                    </filters>
                    <relocations>
                        <relocation>
                            <pattern>net.sf.jsqlparser</pattern>
                            <shadedPattern>shaded.fencing.jsqlparser</shadedPattern>
                        </relocation>
                        <relocation>
                            <pattern>org.objectweb.asm</pattern>
                            <shadedPattern>shaded.fencing.asm</shadedPattern>
                        </relocation>
                    </relocations>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-javadoc-plugin</artifactId>
                <configuration>
                    <skip>${internal.javadoc.skip}</skip>
                    <!-- The entry points of the supported API and their main types. -->
                    <sourceFileIncludes>
                        <include>dev/fencing/rule/*.java</include>
                        <include>dev/fencing/table/*.java</include>
                        <include>dev/fencing/schema/Schema.java</include>
                        <include>dev/fencing/sql/Sql*.java</include>
                        <include>dev/fencing/sql/Dialect*.java</include>
                        <include>dev/fencing/code/JavaChecker.java</include>
                    </sourceFileIncludes>
                    <sourceFileExcludes>
                        <exclude>dev/fencing/rule/InternalAccess.java</exclude>
                    </sourceFileExcludes>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Runs only the fuzz tests: -Pfuzz -Dfuzz.duration=2h -->
            <id>fuzz</id>
            <properties>
                <test.skip>true</test.skip>
                <fuzz.duration>10m</fuzz.duration>
                <fuzz.skip>false</fuzz.skip>
            </properties>
        </profile>
    </profiles>
</project>
