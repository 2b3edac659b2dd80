<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.fencing</groupId>
    <artifactId>fencing-parent</artifactId>
    <version>0.16.0</version>
    <packaging>pom</packaging>

    <name>Fencing</name>
    <description>Fails the build on writes to protected tables that lack a fencing token.</description>
    <inceptionYear>2026</inceptionYear>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <distribution>repo</distribution>
        </license>
    </licenses>

    <modules>
        <module>fencing-annotations</module>
        <module>fencing-checker</module>
        <module>runtime-core</module>
        <module>fencing-testing</module>
        <module>fencing-engine</module>
        <module>fencing-maven-plugin</module>
        <module>fencing-gradle-plugin</module>
        <module>fencing-gradle-plugin/marker</module>
        <module>test-fixtures</module>
    </modules>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <!-- For the libraries that applications load. Spring reads their class files, and that of Boot 3.2 refuses version 25. -->
        <libraries.release>21</libraries.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
        <!-- Makes the archives reproducible. -->
        <project.build.outputTimestamp>2026-12-01T00:00:00Z</project.build.outputTimestamp>

        <!-- The engine builds this jar in every profile, and the two plugins copy it. -->
        <command-line.jar>${project.basedir}/../fencing-engine/target/fencing-cli.jar</command-line.jar>

        <!-- The checker -->
        <error-prone.version>2.54.0</error-prone.version>
        <asm.version>9.11.1</asm.version>
        <jsqlparser.version>5.4</jsqlparser.version>
        <jackson.version>3.3.1</jackson.version>
        <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
        <woodstox.version>7.4.0</woodstox.version>

        <!-- The engine -->
        <javaparser.version>3.29.0</javaparser.version>
        <java-sarif.version>2.0</java-sarif.version>
        <commons-io.version>2.22.0</commons-io.version>
        <commons-text.version>1.15.0</commons-text.version>
        <!-- Version 4 lacks the XML classes of Maven's API. -->
        <plexus-utils.version>3.8.0</plexus-utils.version>
        <jstachio.version>1.3.7</jstachio.version>
        <picocli.version>4.7.7</picocli.version>

        <!-- The Maven plugin -->
        <maven-api.version>3.10.3</maven-api.version>
        <maven-plugin-tools.version>3.16.0</maven-plugin-tools.version>

        <!-- The Gradle plugin -->
        <gradle-api.version>8.11.1</gradle-api.version>

        <!-- The runtime's optional integrations: also tested on Boot 3.2, so use no newer API -->
        <spring-boot.version>3.5.16</spring-boot.version>
        <spring.version>6.2.19</spring.version>
        <hibernate.version>6.6.33.Final</hibernate.version>
        <micrometer.version>1.15.12</micrometer.version>
        <quartz.version>2.5.2</quartz.version>

        <!-- Our own build -->
        <jspecify.version>1.0.1</jspecify.version>
        <nullaway.version>0.14.4</nullaway.version>
        <palantir-java-format.version>2.103.0</palantir-java-format.version>

        <!-- Tests -->
        <junit.version>6.1.3</junit.version>
        <assertj.version>3.27.7</assertj.version>
        <!-- Version 1.10 prints a message of its authors into the output of the tests. -->
        <jqwik.version>1.9.3</jqwik.version>
        <json-schema-validator.version>3.0.9</json-schema-validator.version>
        <jazzer.version>0.30.0</jazzer.version>
        <slf4j.version>2.0.20</slf4j.version>

        <!-- The tests' JVMs have the same options as Maven's own; see CONTRIBUTING.md. -->
        <jvm.options>"@${maven.multiModuleProjectDirectory}/.mvn/jvm.config"</jvm.options>
        <!-- Arguments without effect, which the profile "lint" replaces. -->
        <javac.error-prone>-XDnoLint</javac.error-prone>
        <javac.warnings>-XDnoLint</javac.warnings>
        <!-- The tables to declare when Fencing checks a module of its own. -->
        <javac.fencing/>
        <!-- The profiles "lint" and "release" build the Javadoc. -->
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <!-- That of the checker, the engine and the Maven plugin is built only by "release" and ".ci/run" for a release. -->
        <internal.javadoc.skip>true</internal.javadoc.skip>

        <!-- Tests with these tags run only in a profile; see CONTRIBUTING.md. -->
        <test.optional>servers,gradle,kotlin,${test.outside-ci}</test.optional>
        <test.outside-ci>long,jazzer,brokers,corpus,manual</test.outside-ci>
        <test.groups/>
        <test.excludedGroups>slow,${test.optional}</test.excludedGroups>
        <!-- Many tests provoke failures, so their logs go to surefire-reports/*-output.txt. -->
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>

        <!-- The demo changes this, so that it does not download MariaDB's server or Gradle's API. -->
        <large.type>jar</large.type>

        <skipTests>false</skipTests>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-annotations</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-checker</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-testing</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-runtime-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-engine</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-maven-plugin</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-gradle-plugin</artifactId>
                <version>${project.version}</version>
            </dependency>

            <dependency>
                <groupId>org.jspecify</groupId>
                <artifactId>jspecify</artifactId>
                <version>${jspecify.version}</version>
            </dependency>

            <!-- The checker -->
            <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_check_api</artifactId>
                <version>${error-prone.version}</version>
            </dependency>
            <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
            </dependency>
            <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_test_helpers</artifactId>
                <version>${error-prone.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.jsqlparser</groupId>
                <artifactId>jsqlparser</artifactId>
                <version>${jsqlparser.version}</version>
            </dependency>
            <dependency>
                <groupId>org.ow2.asm</groupId>
                <artifactId>asm</artifactId>
                <version>${asm.version}</version>
            </dependency>
            <dependency>
                <groupId>org.ow2.asm</groupId>
                <artifactId>asm-tree</artifactId>
                <version>${asm.version}</version>
            </dependency>
            <dependency>
                <groupId>org.ow2.asm</groupId>
                <artifactId>asm-analysis</artifactId>
                <version>${asm.version}</version>
            </dependency>

            <!-- The Maven plugin: compiled against the oldest Maven that it supports -->
            <dependency>
                <groupId>org.apache.maven</groupId>
                <artifactId>maven-plugin-api</artifactId>
                <version>${maven-api.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.maven</groupId>
                <artifactId>maven-core</artifactId>
                <version>${maven-api.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.maven.plugin-tools</groupId>
                <artifactId>maven-plugin-annotations</artifactId>
                <version>${maven-plugin-tools.version}</version>
            </dependency>

            <!-- The engine -->
            <dependency>
                <groupId>com.github.javaparser</groupId>
                <artifactId>javaparser-core</artifactId>
                <version>${javaparser.version}</version>
            </dependency>
            <dependency>
                <groupId>commons-io</groupId>
                <artifactId>commons-io</artifactId>
                <version>${commons-io.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.commons</groupId>
                <artifactId>commons-text</artifactId>
                <version>${commons-text.version}</version>
            </dependency>
            <dependency>
                <groupId>org.codehaus.plexus</groupId>
                <artifactId>plexus-utils</artifactId>
                <version>${plexus-utils.version}</version>
            </dependency>
            <dependency>
                <groupId>com.contrastsecurity</groupId>
                <artifactId>java-sarif</artifactId>
                <version>${java-sarif.version}</version>
            </dependency>
            <dependency>
                <groupId>tools.jackson</groupId>
                <artifactId>jackson-bom</artifactId>
                <version>${jackson.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.snakeyaml</groupId>
                <artifactId>snakeyaml-engine</artifactId>
                <version>${snakeyaml-engine.version}</version>
            </dependency>

            <dependency>
                <groupId>com.fasterxml.woodstox</groupId>
                <artifactId>woodstox-core</artifactId>
                <version>${woodstox.version}</version>
            </dependency>
            <dependency>
                <groupId>io.jstach</groupId>
                <artifactId>jstachio</artifactId>
                <version>${jstachio.version}</version>
            </dependency>
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>

            <!-- The Gradle plugin: Gradle itself does not publish its API on Maven Central -->
            <dependency>
                <groupId>dev.gradleplugins</groupId>
                <artifactId>gradle-api</artifactId>
                <version>${gradle-api.version}</version>
                <type>${large.type}</type>
                <exclusions>
                    <exclusion>
                        <groupId>org.codehaus.groovy</groupId>
                        <artifactId>groovy-all</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>org.jetbrains.kotlin</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>

            <!-- Tests -->
            <dependency>
                <groupId>org.junit</groupId>
                <artifactId>junit-bom</artifactId>
                <version>${junit.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.assertj</groupId>
                <artifactId>assertj-core</artifactId>
                <version>${assertj.version}</version>
            </dependency>
            <dependency>
                <groupId>net.jqwik</groupId>
                <artifactId>jqwik</artifactId>
                <version>${jqwik.version}</version>
            </dependency>
            <dependency>
                <groupId>com.networknt</groupId>
                <artifactId>json-schema-validator</artifactId>
                <version>${json-schema-validator.version}</version>
            </dependency>
            <dependency>
                <groupId>com.code-intelligence</groupId>
                <artifactId>jazzer-junit</artifactId>
                <version>${jazzer.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>

            <!-- The runtime's optional integrations -->
            <dependency>
                <groupId>org.springframework</groupId>
                <artifactId>spring-framework-bom</artifactId>
                <version>${spring.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.hibernate.orm</groupId>
                <artifactId>hibernate-core</artifactId>
                <version>${hibernate.version}</version>
            </dependency>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-autoconfigure</artifactId>
                <version>${spring-boot.version}</version>
            </dependency>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-actuator</artifactId>
                <version>${spring-boot.version}</version>
            </dependency>
            <dependency>
                <groupId>io.micrometer</groupId>
                <artifactId>micrometer-core</artifactId>
                <version>${micrometer.version}</version>
            </dependency>
            <dependency>
                <groupId>org.quartz-scheduler</groupId>
                <artifactId>quartz</artifactId>
                <version>${quartz.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <!-- Compile-time only; not passed on to users. -->
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <resource>
                <directory>..</directory>
                <includes>
                    <include>LICENSE</include>
                </includes>
                <targetPath>META-INF</targetPath>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <artifactId>maven-enforcer-plugin</artifactId>
                <executions>
                    <execution>
                        <id>tools</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireMavenVersion>
                                    <version>[3.10,)</version>
                                </requireMavenVersion>
                                <requireJavaVersion>
                                    <version>[25,)</version>
                                </requireJavaVersion>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- Published POMs list their dependencies without the build configuration. -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>flatten</id>
                        <phase>process-resources</phase>
                        <goals>
                            <goal>flatten</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>

        <pluginManagement>
            <plugins>
                <plugin>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-enforcer-plugin</artifactId>
                    <version>3.8.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                    <configuration>
                        <parameters>true</parameters>
                        <showWarnings>true</showWarnings>
                        <compilerArgs>
                            <arg>-Xlint:all,-classfile,-options,-processing,-serial</arg>
                            <arg>${javac.warnings}</arg>
                            <!-- The checks run in fresh JVMs, where linking each dynamic concatenation is a visible cost. -->
                            <arg>-XDstringConcat=inline</arg>
                            <!-- Required by Error Prone. -->
                            <arg>-XDcompilePolicy=simple</arg>
                            <arg>--should-stop=ifError=FLOW</arg>
                            <arg>${javac.error-prone}</arg>
                        </compilerArgs>
                        <annotationProcessorPaths>
                            <path>
                                <groupId>com.google.errorprone</groupId>
                                <artifactId>error_prone_core</artifactId>
                                <version>${error-prone.version}</version>
                            </path>
                            <path>
                                <groupId>com.uber.nullaway</groupId>
                                <artifactId>nullaway</artifactId>
                                <version>${nullaway.version}</version>
                            </path>
                        </annotationProcessorPaths>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <argLine>${jvm.options} -Xms512m</argLine>
                        <groups>${test.groups}</groups>
                        <excludedGroups>${test.excludedGroups}</excludedGroups>
                        <trimStackTrace>false</trimStackTrace>
                        <!-- Prints the failures and each module's totals, but no line for each class. -->
                        <statelessTestsetInfoReporter>
                            <disable>${maven.test.redirectTestOutputToFile}</disable>
                        </statelessTestsetInfoReporter>
                        <properties>
                            <configurationParameters>
                                jqwik.database = ${project.build.directory}/jqwik-database
                                jqwik.reporting.onlyfailures = true
                            </configurationParameters>
                        </properties>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                </plugin>
                <plugin>
                    <artifactId>maven-source-plugin</artifactId>
                    <version>3.5.0</version>
                    <executions>
                        <execution>
                            <id>sources</id>
                            <goals>
                                <goal>jar-no-fork</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <artifactId>maven-javadoc-plugin</artifactId>
                    <version>3.12.0</version>
                    <configuration>
                        <quiet>true</quiet>
                        <!-- Error Prone checks the comments. -->
                        <doclint>none</doclint>
                        <!-- Use the class path, with the module's own jar for the types that are not documented. -->
                        <legacyMode>true</legacyMode>
                        <additionalDependencies>
                            <additionalDependency>
                                <groupId>dev.fencing</groupId>
                                <artifactId>${project.artifactId}</artifactId>
                                <version>${project.version}</version>
                            </additionalDependency>
                        </additionalDependencies>
                        <detectOfflineLinks>false</detectOfflineLinks>
                    </configuration>
                    <executions>
                        <execution>
                            <id>javadoc</id>
                            <goals>
                                <goal>jar</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <artifactId>maven-shade-plugin</artifactId>
                    <version>3.6.2</version>
                </plugin>
                <plugin>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-plugin-plugin</artifactId>
                    <version>${maven-plugin-tools.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>flatten-maven-plugin</artifactId>
                    <version>1.10.2</version>
                    <configuration>
                        <flattenMode>oss</flattenMode>
                        <outputDirectory>${project.build.directory}</outputDirectory>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>com.diffplug.spotless</groupId>
                    <artifactId>spotless-maven-plugin</artifactId>
                    <version>3.12.0</version>
                    <configuration>
                        <lineEndings>UNIX</lineEndings>
                        <java>
                            <includes>
                                <include>src/*/java/**/*.java</include>
                                <include>tools/src/*/java/**/*.java</include>
                            </includes>
                            <palantirJavaFormat>
                                <version>${palantir-java-format.version}</version>
                                <formatJavadoc>true</formatJavadoc>
                            </palantirJavaFormat>
                            <removeUnusedImports/>
                            <trimTrailingWhitespace/>
                            <endWithNewline/>
                        </java>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <profile>
            <!-- CI's checks of the code: Error Prone, NullAway, warnings as errors, the format and the Javadoc. -->
            <id>lint</id>
            <properties>
                <!-- These ask for Guava's collections, SQL templates without names, test programs in Google's format, and switches that throw on null. -->
                <javac.unwanted>-Xep:MixedMutabilityReturnType:OFF -Xep:InlineFormatString:OFF -Xep:MisformattedTestData:OFF -Xep:IfChainToSwitch:OFF</javac.unwanted>
                <javac.error-prone>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-(test-)?sources/.* ${javac.unwanted} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.fencing ${javac.fencing}</javac.error-prone>
                <javac.warnings>-Werror</javac.warnings>
                <maven.javadoc.skip>false</maven.javadoc.skip>
            </properties>
            <build>
                <!-- A separate directory, so that this build never reuses unchecked classes. -->
                <directory>${project.basedir}/target/lint</directory>
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <artifactId>maven-surefire-plugin</artifactId>
                            <configuration>
                                <!-- A test fails, and is not skipped, if its server or Git's history is missing. -->
                                <environmentVariables>
                                    <CI>true</CI>
                                </environmentVariables>
                            </configuration>
                        </plugin>
                    </plugins>
                </pluginManagement>
                <plugins>
                    <plugin>
                        <groupId>com.diffplug.spotless</groupId>
                        <artifactId>spotless-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>format</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- For the inner loop: leaves the output of a full build alone. -->
            <id>quick</id>
            <build>
                <directory>${project.basedir}/target/quick</directory>
            </build>
        </profile>
        <profile>
            <!-- README's first command: like "quick", and without tests. test-fixtures/integration adds the demo itself. -->
            <id>demo</id>
            <properties>
                <large.type>pom</large.type>
                <maven.test.skip>true</maven.test.skip>
            </properties>
            <build>
                <directory>${project.basedir}/target/quick</directory>
                <!-- For a goal that is only skipped, Maven still downloads the plugin and the module's dependencies. -->
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <artifactId>maven-compiler-plugin</artifactId>
                            <executions>
                                <execution>
                                    <id>default-testCompile</id>
                                    <phase>none</phase>
                                </execution>
                            </executions>
                        </plugin>
                        <plugin>
                            <artifactId>maven-surefire-plugin</artifactId>
                            <executions>
                                <execution>
                                    <id>default-test</id>
                                    <phase>none</phase>
                                </execution>
                                <execution>
                                    <id>fuzz</id>
                                    <phase>none</phase>
                                </execution>
                            </executions>
                        </plugin>
                        <plugin>
                            <artifactId>maven-javadoc-plugin</artifactId>
                            <executions>
                                <execution>
                                    <id>javadoc</id>
                                    <phase>none</phase>
                                </execution>
                            </executions>
                        </plugin>
                    </plugins>
                </pluginManagement>
            </build>
        </profile>
        <profile>
            <!-- A slow test also runs when -Dtest names it. -->
            <id>named-tests</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <properties>
                <test.excludedGroups>${test.optional}</test.excludedGroups>
                <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
            </properties>
        </profile>
        <profile>
            <!-- The slowest of the tests that need nothing installed: -Pslow. CI runs them after the others. -->
            <id>slow</id>
            <properties>
                <test.groups>slow</test.groups>
                <test.excludedGroups>${test.optional}</test.excludedGroups>
            </properties>
        </profile>
        <profile>
            <!-- The long runs: -Plong -->
            <id>long</id>
            <properties>
                <test.groups>long</test.groups>
                <test.excludedGroups/>
                <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
            </properties>
        </profile>
        <profile>
            <!-- MySQL, PgBouncer and a PostgreSQL replica from the PATH: -Pservers; see CONTRIBUTING.md. -->
            <id>servers</id>
            <properties>
                <test.groups>servers</test.groups>
                <test.excludedGroups>${test.outside-ci}</test.excludedGroups>
            </properties>
        </profile>
        <profile>
            <!-- Tests whose programs CI does not install, such as clusters and a browser: -Pmanual; see CONTRIBUTING.md. -->
            <id>manual</id>
            <properties>
                <test.groups>manual</test.groups>
                <test.excludedGroups/>
            </properties>
        </profile>
        <profile>
            <!-- Listeners on embedded ActiveMQ and Kafka brokers: -Pbrokers; see CONTRIBUTING.md. -->
            <id>brokers</id>
            <properties>
                <test.groups>brokers</test.groups>
                <test.excludedGroups/>
            </properties>
        </profile>
        <profile>
            <!-- "mvn -Prelease deploy" stages a release in a local folder, and publishes nothing; see docs/maintainers/releases.md. -->
            <id>release</id>
            <properties>
                <release.folder>${maven.multiModuleProjectDirectory}/target/release</release.folder>
                <altDeploymentRepository>staged::file:${release.folder}</altDeploymentRepository>
                <maven.install.skip>true</maven.install.skip>
                <maven.javadoc.skip>false</maven.javadoc.skip>
                <internal.javadoc.skip>false</internal.javadoc.skip>
                <release.unstaged>false</release.unstaged>
            </properties>
        </profile>
        <profile>
            <!-- With -Prelease, deploys to a team's repository instead: -Drelease.repository=<server id>::<url>. -->
            <id>team-repository</id>
            <activation>
                <property>
                    <name>release.repository</name>
                </property>
            </activation>
            <properties>
                <altDeploymentRepository>${release.repository}</altDeploymentRepository>
                <!-- A failed build then leaves no partial release. -->
                <deployAtEnd>true</deployAtEnd>
                <release.unstaged>true</release.unstaged>
                <maven.test.skip>true</maven.test.skip>
                <skipTests>true</skipTests>
                <mdep.skip>true</mdep.skip>
            </properties>
        </profile>
    </profiles>
</project>
