package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.Survey;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.survey.SurveyRun;
import dev.fencing.sql.tables.TableName;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of a class is the one that MyBatis-Plus writes, with and without a prefix. */
@Tag("slow")
final class MyBatisPlusNamesTest {

    private static final List<String> CLASSES = List.of(
            "Coupon", "SMSCredit", "Named", "Kept", "Unnamed", "NamedChild", "KeptChild", "UnnamedChild", "Renamed");
    private static final String MODEL = """
            package shop;
            import com.baomidou.mybatisplus.annotation.TableName;
            import com.baomidou.mybatisplus.core.mapper.BaseMapper;
            class Coupon { Long id; }
            class SMSCredit { Long id; }
            @TableName("gift_card") class Named { Long id; }
            @TableName(value = "voucher", keepGlobalPrefix = true) class Kept { Long id; }
            @TableName class Unnamed { Long id; }
            class NamedChild extends Named {}
            class KeptChild extends Kept {}
            class UnnamedChild extends Unnamed {}
            @TableName("sample") class Renamed extends Kept {}
            """;
    private static final String ORACLE = """
            package shop;
            import com.baomidou.mybatisplus.core.MybatisConfiguration;
            import com.baomidou.mybatisplus.core.metadata.TableInfoHelper;
            import com.baomidou.mybatisplus.core.toolkit.*;
            import java.util.List;
            public class Oracle implements java.util.function.Function<List<String>, List<String>> {
                public List<String> apply(List<String> arguments) {
                    var configuration = new MybatisConfiguration();
                    GlobalConfigUtils.getGlobalConfig(configuration).getDbConfig().setTablePrefix(arguments.get(0));
                    var assistant = new org.apache.ibatis.builder.MapperBuilderAssistant(configuration, "");
                    return arguments.stream().skip(1)
                            .map(name -> TableInfoHelper.initTableInfo(assistant, ClassUtils.toClassConfident("shop." + name)).getTableName())
                            .toList();
                }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "t_"})
    void namesAreThoseOfMyBatisPlus(String prefix) throws Exception {
        List<String> real = real(prefix);
        TemporaryProject project = new TemporaryProject(folder.resolve("project"))
                .with(
                        "~/application.yml",
                        "mybatis-plus:\n  global-config:\n    db-config:\n      table-prefix: " + prefix)
                .with(
                        "~/schema.sql",
                        real.stream()
                                .distinct()
                                .map("CREATE TABLE %s (id INT);\n"::formatted)
                                .collect(Collectors.joining()));

        assertThat(real).hasSameSizeAs(CLASSES);
        for (int i = 0; i < CLASSES.size(); i++) {
            String name = CLASSES.get(i);
            project.with(
                    "src/main/java/shop/Model.java",
                    MODEL.replace("class " + name + " ", "@dev.fencing.annotations.FencedTable class " + name + " ")
                            + "interface Mapper extends BaseMapper<" + name + "> {}");
            try (Build build =
                    Build.complete(List.of(ModuleConfig.alone(project.config().build())))) {
                assertThat(build.declarations(build.modules().get(0)).names())
                        .as(name)
                        .containsExactly(TableName.of(real.get(i)));
                assertThat(build.programs().get(0).sources().mappedTables())
                        .as(name)
                        .contains(TableName.of(real.get(i)));
            }
        }
    }

    @Test
    void theSurveyNamesATableWithItsPrefixOnly() throws Exception {
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/application.properties", "mybatis-plus.global-config.db-config.table-prefix=t_")
                .with("src/main/java/shop/Model.java", MODEL + """
                        interface Coupons extends BaseMapper<Coupon> {}
                        class Expiry {
                            Coupons coupons;
                            @org.springframework.scheduling.annotation.Scheduled(fixedDelay = 1)
                            void run() { coupons.deleteById(1L); }
                        }
                        """);

        assertThat(SurveyRun.of(List.of(ModuleConfig.alone(project.config().build())), line -> {})
                        .tables())
                .map(Survey.Table::name)
                .containsExactly("t_coupon");
    }

    private List<String> real(String prefix) throws Exception {
        new TemporaryProject(folder).with("Model.java", MODEL).with("Oracle.java", ORACLE);
        List<Path> paths = new ArrayList<>(RealLibrary.jars("libraries", "mybatis-plus-*.jar"));
        String classPath = paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))
                + File.pathSeparator
                + System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                folder.toString(),
                                folder.resolve("Model.java").toString(),
                                folder.resolve("Oracle.java").toString()))
                .isZero();
        paths.add(folder);
        List<String> arguments = new ArrayList<>(List.of(prefix));
        arguments.addAll(CLASSES);
        return RealLibrary.ask(paths, "shop.Oracle", arguments);
    }
}
