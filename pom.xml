<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.drover</groupId>
  <artifactId>drover</artifactId>
  <version>0.8.0</version>
  <packaging>jar</packaging>
  <name>Drover</name>
  <description>A cluster resource manager whose decisions are rules</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- fixed, so that the same sources give the same jar -->
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- the build steps, which are not in the jar -->
    <steps.sources>${project.basedir}/src/build/java</steps.sources>
    <steps.classes>${project.build.directory}/build-classes</steps.classes>

    <drools.version>10.2.0</drools.version>
    <jackson.version>2.23.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- Single tests and real daemons use the quick compiler, as the daemon does. Its code cache of 48 MB fills up
         within minutes, and all later tests would then be interpreted. Decisions are quicker with the parallel
         collector and huge pages. A full collection would cost the daemons of tests their leader, so the spaces
         begin large, and System.gc() does nothing. Survivors are copied only twice, which shortens the other pauses.
         `NetworkGuard` loads an agent. -->
    <argLine>${test.compiler} ${test.heap} -XX:ReservedCodeCacheSize=512m -XX:+UseParallelGC
      -XX:MetaspaceSize=2g -XX:+DisableExplicitGC -XX:InitialTenuringThreshold=1 -XX:MaxTenuringThreshold=1
      -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+EnableDynamicAgentLoading
      -Djdk.attach.allowAttachSelf</argLine>
    <!-- `-Dgroups=NAME` runs one of these levels instead; see `TestLevel`. -->
    <groups>!(lint | real | sweeps | slow | systemd | containers | lab)</groups>
    <test.quickCompiler>-XX:TieredStopAtLevel=1</test.quickCompiler>
    <!-- Minutes of the same code repay the optimizing compiler, if it inlines little. -->
    <test.optimizingCompiler>-XX:FreqInlineSize=70 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=600</test.optimizingCompiler>
    <test.compiler>${test.quickCompiler}</test.compiler>
    <test.heap>-XX:InitialRAMPercentage=25</test.heap>
    <!-- Java 24 counts these as experimental, and earlier releases ignore the option. -->
    <test.smallObjects>-XX:+UnlockExperimentalVMOptions -XX:+UseCompactObjectHeaders</test.smallObjects>
    <test.threads>3</test.threads>
    <maven.build.timestamp.format>yyyyMMdd-HHmmss</maven.build.timestamp.format>
    <test.results>${project.build.directory}/test-results/${maven.build.timestamp}.jsonl</test.results>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <maven.test.skip>false</maven.test.skip>
    <skipTests>${maven.test.skip}</skipTests>
    <!-- The profile `lint` shows them. -->
    <maven.compiler.showWarnings>false</maven.compiler.showWarnings>
    <slf4j.version>2.0.20</slf4j.version>
    <netty.version>4.2.22.Final</netty.version>
    <micrometer.version>1.18.1</micrometer.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <ratis.version>3.3.0</ratis.version>
    <dbus.version>5.2.2</dbus.version>
    <packager.version>0.21.0</packager.version>
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <junit.version>6.1.3</junit.version>
    <surefire.version>3.7.0</surefire.version>
    <!-- The parsers of Cucumber 8 have other signatures: built with them, Drover would fail in projects with Cucumber 7. -->
    <cucumber.version>7.34.9</cucumber.version>
    <!-- Warnings fail no build, but their checks take time. `-Derrorprone.warnings=` shows them. -->
    <errorprone.warnings>-XepDisableAllWarnings</errorprone.warnings>
    <errorprone.version>2.54.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.cucumber</groupId>
        <artifactId>cucumber-bom</artifactId>
        <version>${cucumber.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>
      <dependency>
        <!-- LSP4J asks for a range of versions, with which the same sources would give different packages -->
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
        <exclusions>
          <!-- only for compilers -->
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- rules -->
    <dependency>
      <groupId>org.kie</groupId>
      <artifactId>kie-api</artifactId>
      <version>${drools.version}</version>
    </dependency>
    <dependency>
      <groupId>org.drools</groupId>
      <artifactId>drools-engine</artifactId>
      <version>${drools.version}</version>
      <exclusions>
        <!-- declared, but not used -->
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.drools</groupId>
      <artifactId>drools-mvel</artifactId>
      <version>${drools.version}</version>
      <exclusions>
        <!-- declared, but not used -->
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>9.11.1</version>
    </dependency>

    <!-- the daemons' log; slf4j-simple costs least at start -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>

    <!-- text: YAML, JSON, XML, compressed XML -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.woodstox</groupId>
      <artifactId>woodstox-core</artifactId>
      <version>7.4.0</version>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <version>1.28.0</version>
      <exclusions>
        <!-- only other formats than tar, gzip and bzip2 need it -->
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <!-- features -->
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>gherkin</artifactId>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-expressions</artifactId>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>tag-expressions</artifactId>
    </dependency>

    <!-- command line -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <groupId>me.tongfei</groupId>
      <artifactId>progressbar</artifactId>
      <version>0.10.2</version>
    </dependency>

    <!-- the live cluster: messages, certificates, replication -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <version>${netty.version}</version>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
      <version>${netty.version}</version>
      <exclusions>
        <!-- responses are not compressed -->
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-codec-compression</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <version>${bouncycastle.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-default</artifactId>
      <version>${ratis.version}</version>
    </dependency>

    <!-- metrics of daemons -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <version>${micrometer.version}</version>
      <exclusions>
        <!-- metrics are served as text, not as protobuf -->
        <exclusion>
          <groupId>io.prometheus</groupId>
          <artifactId>prometheus-metrics-exposition-formats</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <version>1.10.0</version>
      <scope>runtime</scope>
    </dependency>

    <!-- agents: systemd, over D-Bus -->
    <dependency>
      <groupId>com.github.hypfvieh</groupId>
      <artifactId>dbus-java-core</artifactId>
      <version>${dbus.version}</version>
    </dependency>
    <dependency>
      <groupId>com.github.hypfvieh</groupId>
      <artifactId>dbus-java-transport-native-unixsocket</artifactId>
      <version>${dbus.version}</version>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <!-- the language server; last on the class path, so that other commands rarely open its jars -->
    <dependency>
      <groupId>org.eclipse.lsp4j</groupId>
      <artifactId>org.eclipse.lsp4j</artifactId>
      <version>1.0.0</version>
    </dependency>

    <!-- only to compile the build steps; the profile `packaging` runs them with this library's dependencies -->
    <dependency>
      <groupId>org.eclipse.packager</groupId>
      <artifactId>packager-rpm</artifactId>
      <version>${packager.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <!-- tests -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-suite</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-junit-platform-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>2.0.8</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <version>1.3.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <version>${bytebuddy.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy-agent</artifactId>
      <version>${bytebuddy.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>4.4.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>drover</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <dependencyConvergence>
                  <excludedScopes>
                    <scope>test</scope>
                  </excludedScopes>
                </dependencyConvergence>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <!-- text is joined without method handles, which no class archive keeps: a start is shorter -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <!-- The goal `compile` would make its output the project's artifact. -->
            <id>build-steps</id>
            <phase>compile</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <skip>false</skip>
              <compileSourceRoots>
                <root>${steps.sources}</root>
              </compileSourceRoots>
              <outputDirectory>${steps.classes}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${steps.sources}</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- rules/ becomes classes in the jar, so that a start need not compile it -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>precompile-rules</id>
            <phase>process-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>dev.drover.rules.RulePrecompiler</mainClass>
              <additionalClasspathElements>
                <element>${steps.classes}</element>
              </additionalClasspathElements>
              <arguments>
                <argument>${project.basedir}/rules</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.sourceDirectory}</argument>
              </arguments>
              <cleanupDaemonThreads>false</cleanupDaemonThreads>
            </configuration>
          </execution>
          <execution>
            <id>summary</id>
            <phase>verify</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <mainClass>dev.drover.levels.BuildSummary</mainClass>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>${project.basedir}</argument>
                <argument>${test.results}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- no lines for each class; failures are listed at the end -->
          <statelessTestsetInfoReporter>
            <disable>true</disable>
          </statelessTestsetInfoReporter>
          <properties>
            <!-- A spare thread would take the place of one that waits for a lock, which then holds the lock without running. -->
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${test.threads}
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${test.threads}
              junit.jupiter.testclass.order.default = dev.drover.tidy.ClustersFirst
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <drover.home>${project.basedir}</drover.home>
            <drover.results>${test.results}</drover.results>
            <!-- as in `Drover.main` -->
            <picocli.disable.closures>true</picocli.disable.closures>
          </systemPropertyVariables>
          <!-- Java encodes arguments by the locale. The launcher gives daemons UTF-8, so the tests get it too. -->
          <excludedEnvironmentVariables>LC_ALL,LC_CTYPE</excludedEnvironmentVariables>
          <environmentVariables>
            <LANG>C.UTF-8</LANG>
            <XDG_CACHE_HOME>${project.build.directory}/cache</XDG_CACHE_HOME>
            <XDG_STATE_HOME>${project.build.directory}/state</XDG_STATE_HOME>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>libraries-beside-the-jar</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <!-- ./drover starts a build if the jar is older than a source file -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>dev.drover.cli.Drover</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- the step definitions for users' own Cucumber projects -->
            <id>cucumber-steps</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <classifier>cucumber</classifier>
              <includes>
                <include>dev/drover/cucumber/CucumberSteps.class</include>
              </includes>
              <archive combine.self="override"/>
            </configuration>
          </execution>
        </executions>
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
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
          <formats>
            <format>
              <includes>
                <include>rules/**/*.drl</include>
                <include>src/test/resources/**/*.drl</include>
                <include>features/**/*.feature</include>
                <include>**/*.md</include>
              </includes>
              <excludes>
                <exclude>target/**</exclude>
              </excludes>
              <trimTrailingWhitespace/>
              <endWithNewline/>
              <indent>
                <spaces>true</spaces>
                <spacesPerTab>2</spacesPerTab>
              </indent>
            </format>
          </formats>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>default-level</id>
      <activation>
        <property>
          <name>!groups</name>
        </property>
      </activation>
      <properties>
        <test.compiler>${test.optimizingCompiler}</test.compiler>
        <test.heap>-XX:InitialRAMPercentage=25 ${test.smallObjects}</test.heap>
      </properties>
    </profile>
    <profile>
      <!-- `-Ddrover.exhaustive` runs all levels of each commit, with complete sweeps. -->
      <id>exhaustive</id>
      <activation>
        <property>
          <name>drover.exhaustive</name>
        </property>
      </activation>
      <properties>
        <groups>!(slow | systemd | containers | lab)</groups>
        <test.compiler>${test.quickCompiler}</test.compiler>
        <test.threads>5</test.threads>
      </properties>
    </profile>
    <profile>
      <id>sweeps</id>
      <activation>
        <property>
          <name>groups</name>
          <value>sweeps</value>
        </property>
      </activation>
      <properties>
        <test.compiler>${test.optimizingCompiler}</test.compiler>
        <!-- A search of the slots' model keeps millions of states. -->
        <test.heap>-XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50 ${test.smallObjects}</test.heap>
        <test.threads>2</test.threads>
      </properties>
    </profile>
    <profile>
      <!-- `-Pquick` compiles only the changed files, and not their callers. -->
      <id>quick</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
        <enforcer.skip>true</enforcer.skip>
      </properties>
    </profile>
    <profile>
      <!-- `-Dtest=NAME` finds a test at any level. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.compiler>${test.quickCompiler}</test.compiler>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <groups>any() | none()</groups>
              <redirectTestOutputToFile>false</redirectTestOutputToFile>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The tests of the jar and its launcher; `-Dfast` leaves them out. -->
      <id>integration</id>
      <activation>
        <property>
          <name>!fast</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <version>${surefire.version}</version>
            <configuration>
              <!-- these need the profile `packaging` -->
              <excludes>
                <exclude>dev/drover/cli/ManualIT.java</exclude>
                <exclude>dev/drover/packaging/CompletionIT.java</exclude>
                <exclude>dev/drover/packaging/PackageIT.java</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <properties>
                    <configurationParameters>
                      junit.jupiter.execution.parallel.enabled = true
                    </configurationParameters>
                  </properties>
                  <systemPropertyVariables>
                    <drover.results>${test.results}</drover.results>
                    <drover.built>${project.build.directory}</drover.built>
                    <drover.version>${project.version}</drover.version>
                    <drover.repository>${settings.localRepository}</drover.repository>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `-Ppackaging` adds the three packages, their documents, and the tests of their contents. `packaging/stage` lists
           the installed files. -->
      <id>packaging</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli-codegen</artifactId>
                <version>${picocli.version}</version>
              </dependency>
              <dependency>
                <groupId>org.eclipse.packager</groupId>
                <artifactId>packager-rpm</artifactId>
                <version>${packager.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>completion</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>picocli.AutoComplete</mainClass>
                  <arguments>
                    <argument>--force</argument>
                    <argument>--name=drover</argument>
                    <argument>--completionScript=${project.build.directory}/completion.bash</argument>
                    <argument>dev.drover.cli.Drover</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <!-- writes AsciiDoc for the man pages -->
                <id>describe-commands</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>picocli.codegen.docgen.manpage.ManPageGenerator</mainClass>
                  <includePluginDependencies>true</includePluginDependencies>
                  <arguments>
                    <argument>--outdir=${project.build.directory}/man-source</argument>
                    <argument>dev.drover.cli.Drover</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>stage</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/packaging/stage</executable>
                  <environmentVariables>
                    <JAVA_HOME>${java.home}</JAVA_HOME>
                  </environmentVariables>
                  <arguments>
                    <argument>${project.version}</argument>
                    <argument>${project.build.outputTimestamp}</argument>
                    <classpath/>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>rpm-package</id>
                <phase>package</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>dev.drover.packaging.RpmPackage</mainClass>
                  <includePluginDependencies>true</includePluginDependencies>
                  <additionalClasspathElements>
                    <element>${steps.classes}</element>
                  </additionalClasspathElements>
                  <arguments>
                    <argument>${project.build.directory}/package/rpm</argument>
                    <argument>${project.build.directory}</argument>
                    <argument>${project.version}</argument>
                    <argument>${project.build.outputTimestamp}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.asciidoctor</groupId>
            <artifactId>asciidoctor-maven-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <id>man-pages</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>process-asciidoc</goal>
                </goals>
                <configuration>
                  <sourceDirectory>${project.build.directory}/man-source</sourceDirectory>
                  <outputDirectory>${project.build.directory}/man</outputDirectory>
                  <backend>manpage</backend>
                  <doctype>manpage</doctype>
                  <attributes>
                    <mansource>Drover ${project.version}</mansource>
                    <!-- the same sources give the same pages -->
                    <docdate/>
                  </attributes>
                  <logHandler>
                    <failIf>
                      <severity>WARN</severity>
                    </failIf>
                  </logHandler>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>1.15</version>
            <executions>
              <execution>
                <id>debian-package</id>
                <phase>package</phase>
                <goals>
                  <goal>jdeb</goal>
                </goals>
                <configuration>
                  <deb>${project.build.directory}/drover_[[version]]_all.deb</deb>
                  <controlDir>${project.build.directory}/package/debian/control</controlDir>
                  <attach>false</attach>
                  <compression>gzip</compression>
                  <dataSet>
                    <data>
                      <src>${project.build.directory}/package/debian/root.tar</src>
                      <type>archive</type>
                    </data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- adds the tests that the profile `integration` excludes -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <version>${surefire.version}</version>
            <configuration>
              <excludes combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn -Plint test-compile` runs Error Prone and NullAway. It begins with an empty directory, so they see all code. -->
      <id>lint</id>
      <properties>
        <exec.skip>true</exec.skip>
        <maven.compiler.showWarnings>true</maven.compiler.showWarnings>
      </properties>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.4</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.warnings} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.drover -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand,picocli.CommandLine.ArgGroup</arg>
              </compilerArgs>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.self="override">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn -Pcoverage verify` writes target/site/jacoco -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <includes>
                <!-- to instrument libraries, too, would slow the tests -->
                <include>dev/drover/**</include>
              </includes>
              <excludes>
                <exclude>dev/drover/policy/**</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- the rules on the older Drools, as a second opinion: `mvn -Pdrools9 -Dfast test -Dtest='dev.drover.policy.*Test'` -->
      <id>drools9</id>
      <properties>
        <drools.version>9.44.0.Final</drools.version>
        <!-- it brings older libraries of its own, which nothing of Drover's goes by -->
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/drools9</directory>
      </build>
    </profile>
    <profile>
      <!-- `mvn -Pupdates` lists the newer releases of libraries and plugins. It changes nothing. -->
      <id>updates</id>
      <build>
        <defaultGoal>versions:display-dependency-updates versions:display-plugin-updates</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>versions-maven-plugin</artifactId>
            <version>2.26.1</version>
            <configuration>
              <!-- The imported BOMs name many libraries that Drover does not use. -->
              <processDependencyManagementTransitive>false</processDependencyManagementTransitive>
              <ignoredVersions>(?i).*[.-](alpha|beta|rc|cr|m)[.-]?\d*</ignoredVersions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
