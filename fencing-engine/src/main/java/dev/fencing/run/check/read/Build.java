package dev.fencing.run.check.read;

import dev.fencing.input.java.KotlinCompilation;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The modules of a build, each read once, and the tables that they declare under the names that all of them use. */
public final class Build implements AutoCloseable {

    private final List<LoadedModule> modules = new ArrayList<>();
    private final Map<String, ConfigurationException> failures = new LinkedHashMap<>();
    private final List<Program> programs;
    private final boolean acceptsAll;
    private final Map<Program, Declarations> declarations = new HashMap<>();
    private final Map<String, DeclaredNames> names = new HashMap<>();

    /** Reads the modules. One with a wrong option is not checked, but still counts for the others. */
    public Build(List<ModuleConfig> configs) {
        this(configs, false);
    }

    /** {@code acceptsAll} is whether a baseline will accept all findings of this run. */
    public Build(List<ModuleConfig> configs, boolean acceptsAll) {
        this.acceptsAll = acceptsAll;
        KotlinCompilation kotlin = new KotlinCompilation(configs.stream()
                .flatMap(each -> each.config().project().classes().stream())
                .distinct()
                .toList());
        JavaCallers callers = new JavaCallers(configs);
        for (ModuleConfig module : configs) {
            try {
                modules.add(new LoadedModule(module, kotlin, name -> callers.mayCall(module, name)));
            } catch (ConfigurationException wrong) {
                if (configs.size() == 1) {
                    throw wrong;
                } else if (module.checked()) {
                    failures.put(module.name(), wrong);
                }
                ModuleConfig defaults = module.withDefaultInputs();
                modules.add(new LoadedModule(defaults, kotlin, name -> callers.mayCall(defaults, name)));
            }
        }
        this.programs = declaring(() -> Programs.of(modules, this::names));
    }

    /**
     * Reads the modules for a goal that needs all the checked ones.
     *
     * @throws ConfigurationException if one of them has a wrong option
     */
    public static Build complete(List<ModuleConfig> configs) {
        Build build = new Build(configs);
        for (ConfigurationException wrong : build.failures.values()) {
            throw wrong;
        }
        return build;
    }

    /** Returns the modules in the order in which they were given. */
    public List<LoadedModule> modules() {
        return modules;
    }

    public List<LoadedModule> checked() {
        return modules.stream().filter(each -> each.module().checked()).toList();
    }

    /** Returns the errors of the modules that should have been checked, by name. */
    public Map<String, ConfigurationException> failures() {
        return failures;
    }

    public boolean acceptsAll() {
        return acceptsAll;
    }

    public List<Program> programs() {
        return programs;
    }

    /** Returns the modules that use one database. */
    public List<LoadedModule> inGroup(String tableGroup) {
        return modules.stream()
                .filter(each -> each.module().tableGroup().equals(tableGroup))
                .toList();
    }

    public DeclaredNames names(String tableGroup) {
        return names.computeIfAbsent(tableGroup, group -> new DeclaredNames(inGroup(group)));
    }

    public Declarations declarations(LoadedModule module) {
        return declarations(programs.stream()
                .filter(each -> each.own().contains(module))
                .findFirst()
                .orElseThrow());
    }

    /**
     * Returns the tables that apply to a program, with their real names.
     *
     * @throws ConfigurationException if a declaration is invalid, or two of them disagree
     */
    public Declarations declarations(Program program) {
        return declarations.computeIfAbsent(
                program, key -> declaring(() -> names(program.tableGroup()).of(declared(program))));
    }

    /** Replaces the tables that a program declares. */
    public void declare(Program program, Declarations tables) {
        declarations.put(program, tables);
    }

    private Declarations declared(Program program) {
        Declarations all = Declarations.none();
        for (LoadedModule module : program.own()) {
            all = all.and(module.options());
        }
        all = all.and(program.annotated());
        for (Program other : programs) {
            if (!other.equals(program)
                    && other.tableGroup().equals(program.tableGroup())
                    && other.own().stream().anyMatch(LoadedModule::mayDeclareTables)) {
                all = all.and(other.annotated());
            }
        }
        return ExternalDeclarations.of(program.own().stream()
                        .map(each -> each.config().declaring())
                        .toList())
                .and(all);
    }

    private static <T> T declaring(Supplier<T> work) {
        try {
            return work.get();
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    public void close() {
        programs.forEach(Program::close);
    }
}
