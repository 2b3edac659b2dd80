package dev.fencing.code;

import dev.fencing.code.checks.NonJobWriters;
import dev.fencing.code.checks.StatementParameters;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.summary.ClaimContext;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.WriteContext;
import dev.fencing.text.TextExpression;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The methods of interfaces as places of statements: a mapper file holds the text, the interface what may be done. */
public final class MapperMethods {

    private final ProgramIndex module;
    private final Map<String, JavaPlace> methods = new HashMap<>();

    private MapperMethods(ProgramIndex module) {
        this.module = module;
    }

    /** Each method's place, by the fully qualified name that a mapper file calls it by. */
    public static Map<String, JavaPlace> in(Module sources) {
        ProgramIndex module = sources.index();
        MapperMethods found = new MapperMethods(module);
        for (SourceFile file : module.files()) {
            file.types().forEach(type -> found.add(new Known(file, type)));
        }
        return Map.copyOf(found.methods);
    }

    private void add(Known known) {
        TypeDeclaration type = known.type();
        if (type.kind() == TypeDeclaration.Kind.INTERFACE) {
            for (Method method : type.methods()) {
                methods.putIfAbsent(type.qualifiedName() + "." + method.name(), place(known, method));
            }
        }
        type.types().forEach(inner -> add(new Known(known.file(), inner)));
    }

    private JavaPlace place(Known known, Method method) {
        Permissions.Rights rights = Permissions.of(module, known).rights(method);
        Set<Integer> epochs = module.methods().callee(known, method).epochs();
        SqlUse use = new SqlUse(new TextExpression.Nothing(), method.span(), true, Optional.empty());
        StatementParameters.bind(use, module, known, epochs, method);
        return new JavaPlace(
                rights.permission(),
                rights.claims(),
                module.hasClaims(),
                true,
                (name, ordinal) -> use.bound(name, ordinal, method.parameters().size())
                        .map(SqlUse.Bound::source)
                        .orElseGet(Source.Unknown::new),
                Optional.of(StatementParameters.named(known, method, epochs)),
                ClaimContext.configured(
                        module,
                        known,
                        Optional.of(method),
                        new WriteContext(false, false, new NonJobWriters(module).of(known, Optional.of(method)))));
    }
}
