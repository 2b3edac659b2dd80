package dev.fencing.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.input.file.Project;
import dev.fencing.process.RequestRunner;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which declarations and files belong to a module. The Invoker project {@code reactor} covers Maven's part. */
final class ReactorTest {

    private static final String IMPORT = "package shop; import dev.fencing.annotations.*; ";

    @TempDir
    private Path folder;

    private final List<MavenProject> modules = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @Test
    void annotationsReachUnrelatedModulesThroughConstants() throws Exception {
        module("names", "");
        write("names/src/main/java/Prefix.java", "package shop; interface Prefix { String app = \"app.\"; }");
        module(
                "domain",
                "<dependencies><dependency><groupId>shop</groupId><artifactId>names</artifactId></dependency></dependencies>");
        source("domain", "Names", "interface Names { String STOCK = Prefix.app + \"inventory\"; }");
        source("domain", "Store", "class Store {}");
        source("domain", "Stock", "@FencedTable(value = Names.STOCK, repository = Store.class) class Stock {}");
        source("domain", "Broken", "class {");

        assertThat(declared(module("db", "")).fenced()).singleElement().satisfies(table -> {
            assertThat(table.name()).hasToString("app.inventory");
            assertThat(table.repository()).contains("shop.Store");
        });
        assertThat(warnings).isEmpty();
    }

    @Test
    void whatIsReachedThroughTestScopeIsUsedOnlyInTests() throws Exception {
        String uses =
                "<dependencies><dependency><groupId>shop</groupId><artifactId>%s</artifactId><scope>%s</scope></dependency></dependencies>";
        module("api", "");
        MavenProject kit = module("kit", uses.formatted("api", "runtime"));
        MavenProject app = module("app", uses.formatted("kit", "test"));

        assertThat(UsedModules.of(kit, modules).inMainCode()).containsExactly("shop:api");
        assertThat(UsedModules.of(app, modules).inMainCode()).isEmpty();
        assertThat(UsedModules.of(app, modules).onlyInTests()).containsExactlyInAnyOrder("shop:api", "shop:kit");
    }

    @Test
    void theOriginalOfCopiedSourcesDeclaresTables() throws Exception {
        module("a", "").getBuild().setSourceDirectory("target/generated-sources/delombok");
        source("a", "Stock", "@FencedTable class Stock {}");

        assertThat(declared(module("db", "")).names()).map(Object::toString).containsExactly("stock");
    }

    @Test
    void maven4ListsSubprojectsOrFindsThem() throws Exception {
        MavenProject app = module("app", "");
        String top =
                "<project><modelVersion>%s</modelVersion><packaging>pom</packaging><name>&oslash;</name>%s</project>";

        write("pom.xml", top.formatted("4.1.0", "<subprojects><subproject>app</subproject></subprojects>"));
        assertThat(Aggregators.outermost(app)).isEqualTo(folder.resolve("pom.xml"));
        write("pom.xml", top.formatted("4.1.0", ""));
        assertThat(Aggregators.outermost(app)).isEqualTo(folder.resolve("pom.xml"));
        write("pom.xml", top.formatted("4.0.0", ""));
        assertThat(Aggregators.outermost(app)).isEqualTo(folder.resolve("app/pom.xml"));
    }

    @Test
    void configurationOfMainCodeIsShared() throws Exception {
        module("a", "<properties><fencing.tables>a1,a2</fencing.tables></properties>");
        module("b", plugin("fencing-maven-plugin", "check", "<claimTables><t>b1</t><t>b2</t></claimTables>"));
        module(
                "c",
                plugin(
                        "maven-compiler-plugin",
                        "compile",
                        "<compilerArgument>-XepOpt:Fencing:ClaimTables=c</compilerArgument>"));
        module(
                "d",
                plugin("build-helper-maven-plugin", "add-source", "<sources><s>more</s><s>target/made</s></sources>"));
        write("d/more/D.java", IMPORT + "@FencedTable class D {}");
        write("d/target/made/Stale.java", IMPORT + "@FencedTable class Stale {}");
        module(
                "e",
                plugin(
                        "maven-compiler-plugin",
                        "testCompile",
                        "<compilerArgument>-XepOpt:Fencing:Tables=e</compilerArgument>"));

        assertThat(declared(module("db", "")).names())
                .map(Object::toString)
                .containsExactlyInAnyOrder("a1", "a2", "b1", "b2", "c", "d");
    }

    @Test
    void contradictoryAnnotationsFailUnlessTheGroupsDiffer() throws Exception {
        module("a", "");
        MavenProject b = module("b", "");
        MavenProject db = module("db", "");
        source("a", "Stock", "@FencedTable class Stock {}");
        source("b", "Stock", "@FencedTable(epochColumn = \"e\") class Stock {}");
        assertThatThrownBy(() -> declared(db)).hasMessageContainingAll("Module b", "declared twice", "tableGroup");

        b.getProperties().setProperty("fencing.tableGroup", "billing");
        assertThat(declared(db)).isEqualTo(TableOptions.parse("stock", ""));
        db.getProperties().setProperty("fencing.tableGroup", "billing");
        assertThat(declared(db)).isEqualTo(TableOptions.parse("stock:e", ""));
    }

    @Test
    void ownOptionsWinAndOtherModulesAreWarned() throws Exception {
        MavenProject b = module("b", plugin("fencing-maven-plugin", "check", "<tables>stock:b</tables>"));
        module("a", plugin("fencing-maven-plugin", "check", "<tables>stock:a</tables>"));
        assertThat(declared(b)).isEqualTo(TableOptions.parse("stock:b", ""));
        assertThat(warnings).isEmpty();

        assertThat(declared(module("db", ""))).isEqualTo(TableOptions.parse("stock:a", ""));
        assertThat(warnings).singleElement().asString().contains("declared twice");
    }

    @Test
    void declarationsThatCannotBeReadAreReported() throws Exception {
        module("domain", "<properties><fencing.tables>${later}</fencing.tables></properties>");
        MavenProject db = module("db", "");
        source("domain", "Stock", "import library.Names; @FencedTable(Names.STOCK) class Stock {}");
        declared(db);
        assertThat(warnings)
                .hasSize(2)
                .anyMatch(each -> each.contains("library.Names.STOCK"))
                .anyMatch(each -> each.contains("property"));

        source("domain", "Stock", "\n@FencedTable class {");
        assertThatThrownBy(() -> declared(db)).hasMessageContainingAll("Stock.java:2", "fix its syntax");
    }

    @Test
    void onlyAPomThatListsTheModuleIsItsAggregator() throws Exception {
        module("unrelated", "");
        MavenProject root = module(
                "unrelated/root", "<profiles><profile><modules><module>x/mid</module></modules></profile></profiles>");
        module("unrelated/root/x/mid", "<modules><module>../db/pom.xml</module></modules>");

        assertThat(Aggregators.outermost(module("unrelated/root/x/db", "")))
                .isEqualTo(root.getFile().toPath());
    }

    @Test
    void aFlattenedPomDoesNotHideTheEnclosingBuild() throws Exception {
        MavenProject root = module("root", "<modules><module>app</module></modules>");
        MavenProject app = module("root/app", "");
        app.getModel().setPomFile(app.getFile());
        app.setFile(write("root/app/target/dependency-reduced-pom.xml", "<project/>")
                .toFile());

        assertThat(Aggregators.outermost(app)).isEqualTo(root.getFile().toPath());
        assertThat(new ModulePom(app).folder()).isEqualTo(folder.resolve("root/app"));
    }

    @Test
    void aNestedModuleTakesOverItsFolderWithoutBuildOutput() throws Exception {
        MavenProject root = module("root", "");
        MavenProject schema = module("root/db/schema", "");
        schema.getBuild().setDirectory("out");
        Path loose = write("root/db/repair.sql", "");
        Path own = write("root/db/schema/patch.sql", "");
        write("root/db/schema/out/patch.sql", "");
        write("root/db/schema/src/test/reset.sql", "");

        assertThat(ModulePlaces.of(root, List.of(folder.resolve("root/db")), modules, true))
                .containsExactly(loose);
        assertThat(ModulePlaces.of(schema, List.of(), modules, true)).containsExactly(own);
        assertThat(ModulePlaces.of(root, List.of(folder.resolve("root/db")), modules, false))
                .filteredOn(path -> !path.endsWith("pom.xml"))
                .containsExactlyInAnyOrder(loose, own);
    }

    @Test
    void theSourceRootsOfAllCompilationsAreReadApartFromTests() throws Exception {
        String roots = "<compileSourceRoots><r>%s</r></compileSourceRoots>";
        module("a", plugin("maven-compiler-plugin", "compile", roots.formatted("src/main/java21")));
        module("b", plugin("maven-compiler-plugin", "testCompile", roots.formatted("it")));
        module("c", plugin("maven-compiler-plugin", "compile", roots.formatted("src/test/java21")));
        module(
                "d",
                plugin(
                        "maven-compiler-plugin",
                        "compile",
                        roots.formatted("it") + "<outputDirectory>target/test-classes</outputDirectory>"));
        module("e", plugin("kotlin-maven-plugin", "compile", "<sourceDirs><d>more</d><d>target/made</d></sourceDirs>"));
        String further = plugin("maven-compiler-plugin", "compile", roots.formatted("it") + "<!-- options -->");
        module("f", further.replace("<goals>", "<phase>none</phase><goals>"));
        module("g", further.replace("<!-- options -->", "<skipMain>true</skipMain>"));
        module(
                "h",
                further.replace("<goals>", "<phase>test-compile</phase><goals>")
                        .replace("<!-- options -->", "<outputDirectory>target/it</outputDirectory>"));
        for (String root : List.of(
                "a/src/main/java21",
                "f/it",
                "g/it",
                "h/it",
                "b/it",
                "c/src/test/java21",
                "d/it",
                "e/more",
                "e/target/made")) {
            write(root + "/A.java", "");
        }

        assertThat(modules.stream().flatMap(each -> new ModulePom(each).addedSourceRoots().stream()))
                .containsExactly(folder.resolve("a/src/main/java21"), folder.resolve("e/more"));
        assertThat(modules.stream().flatMap(each -> new ModulePom(each).generatedRoots().stream()))
                .containsExactly(folder.resolve("e/target/made"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | <modules><module>billing</module></modules>
            true  | <properties><fencing.tables>invoice</fencing.tables></properties>
            true  | <properties><fenced>invoice</fenced></properties>
            true  | <build><plugins><plugin><configuration><claimTables>jobs</claimTables></configuration></plugin></plugins></build>
            true  | <build><plugins><plugin><configuration><a>-XepOpt:Fencing:Tables=a</a></configuration></plugin></plugins></build>
            true  | <dependencies><dependency><artifactId>billing</artifactId></dependency></dependencies>
            false | <dependencies><dependency><artifactId>junit</artifactId><scope>test</scope></dependency></dependencies>
            false | <properties><skipTests>true</skipTests></properties>
            """)
    void anInactiveProfileMayDeclareTables(boolean mayDeclare, String profile) throws Exception {
        MavenProject parent = module("parent", "<profiles><profile><id>more</id>" + profile + "</profile></profiles>");
        MavenProject app = module("app", "<properties><fencing.tables>${fenced}</fencing.tables></properties>");
        app.getProperties().setProperty("fencing.tables", "account");
        app.setParent(parent);
        Reactor reactor = new Reactor(List.of(app));

        assertThat(NotLoaded.declarations(reactor, new Properties()))
                .isEqualTo(mayDeclare ? List.of("the inactive profile more of parent") : List.of());
        parent.setActiveProfiles(parent.getModel().getProfiles());
        assertThat(NotLoaded.declarations(reactor, new Properties())).isEmpty();
    }

    @Test
    void theModulesOfInactiveProfilesAreNamedUnlessTheyNeedNoCheck() throws Exception {
        String listed = "<module>billing</module><module>it</module><module>docs</module><module>app</module>";
        module("root", "<profiles><profile><id>all</id><modules>" + listed + "</modules></profile></profiles>");
        module("root/app", "");
        write("root/billing/pom.xml", "<project/>");
        write("root/it/src/test/java/ShopIT.java", "");
        write("root/docs/pom.xml", "<fencing.skip>true</fencing.skip>");

        assertThat(NotLoaded.modules(modules)).containsExactly("billing (-Pall)");
    }

    private Declarations declared(MavenProject project) {
        Reactor reactor = new Reactor(modules);
        Properties none = new Properties();
        List<ModuleConfig> build = new ArrayList<>();
        for (MavenProject module : modules) {
            ModulePom pom = new ModulePom(module);
            ModulePom.Tables own = pom.pluginTables(none).get(0);
            boolean isChecked = module.equals(project);
            ExternalDeclarations others = isChecked
                    ? new BuildDeclarations(
                                    reactor,
                                    RequestRunner.inThisJvm(),
                                    module,
                                    pom.tableGroup(none),
                                    none,
                                    warnings::add)
                            .addTo(ExternalDeclarations.none(), own)
                    : ExternalDeclarations.none();
            TestConfig config = TestConfig.in(folder)
                    .withTables(isChecked ? own.fenced() : "", isChecked ? own.claims() : "")
                    .withProject(Project.none(pom.folder()), pom.sourceRoots())
                    .withDeclaring(others);
            UsedModules used = UsedModules.of(module, modules);
            build.add(new ModuleConfig(
                    Reactor.name(module),
                    config.build(),
                    pom.tableGroup(none),
                    used.inMainCode(),
                    used.onlyInTests(),
                    isChecked ? Role.CHECKED : Role.LEFT_OUT));
        }
        try (Build read = Build.complete(build)) {
            return read.declarations(read.checked().get(0));
        }
    }

    private static String plugin(String artifactId, String goal, String configuration) {
        return """
                <build><plugins><plugin><artifactId>%s</artifactId><executions><execution>
                <goals><goal>%s</goal></goals><configuration>%s</configuration>
                </execution></executions></plugin></plugins></build>
                """.formatted(artifactId, goal, configuration);
    }

    private MavenProject module(String path, String body) throws Exception {
        String pom = "<project><groupId>shop</groupId><artifactId>" + path + "</artifactId><version>1</version>" + body
                + "</project>";
        MavenProject project = new MavenProject(new MavenXpp3Reader().read(new StringReader(pom)));
        project.setFile(write(path + "/pom.xml", pom).toFile());
        project.getBuild().setDirectory("target");
        project.getBuild().setOutputDirectory("target/classes");
        project.getBuild().setSourceDirectory("src/main/java");
        modules.add(project);
        return project;
    }

    private void source(String module, String name, String text) throws IOException {
        write(module + "/src/main/java/" + name + ".java", IMPORT + text);
    }

    private Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }
}
