package dev.fencing.java.flow.queries;

import dev.fencing.finding.JavaPlace.InterfaceMethod;
import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.evaluation.BeanProperties;
import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Binds the parameters of an interface method to the SQL in its annotation or mapper file. */
public record StatementParameters(
        SqlUse use, ProgramIndex module, ProgramIndex.Known in, Function<Parameter, Span> location) {

    /** {@code epochs} is which parameters carry the epoch. */
    public static void bind(
            SqlUse use, ProgramIndex module, ProgramIndex.Known in, Set<Integer> epochs, Method method) {
        new StatementParameters(use, module, in, parameter -> use.at()).bind(epochs, method);
    }

    void bind(Set<Integer> epochs, Method method) {
        boolean alone = method.parameters().size() == 1;
        for (int i = 0; i < method.parameters().size(); i++) {
            bind(method.parameters().get(i), i + 1, epochs.contains(i), alone);
        }
        method.parameters().forEach(this::bindEach);
    }

    /** If the parameter is {@code alone}, the statement can name its properties without a prefix. */
    private void bind(Parameter parameter, int place, boolean epoch, boolean alone) {
        Optional<String> given = name(parameter, SqlAnnotations::names);
        String name = given.orElse(parameter.name());
        String type = qualified(parameter.type());
        boolean token = Names.isToken(type);
        Provenance source = epoch || token ? new Provenance.Claim() : new Provenance.Other(parameter.name());
        SqlUse.Bound bound = new SqlUse.Bound(source, location.apply(parameter));
        use.bind(name, bound);
        use.bind(parameter.name(), bound);
        use.bind("param" + place, bound);
        use.bind("arg" + (place - 1), bound);
        use.positions().set(place, bound);
        if (token) {
            use.bind(name + ".epoch", bound);
        }
        if (epoch) {
            if (alone && given.isEmpty()) {
                use.bindOthers(asked -> Optional.of(bound));
            }
            return;
        }
        Optional<String> spread = name(parameter, SqlAnnotations::spreads);
        String prefix =
                spread.map(written -> written.isEmpty() ? "" : written + ".").orElse(name + ".");
        use.bindOthers(asked -> asked.startsWith(prefix)
                ? property(parameter, type, asked.substring(prefix.length()))
                : Optional.empty());
        if (alone && given.isEmpty() && spread.isEmpty()) {
            use.bindOthers(asked -> isOne(type) ? Optional.of(bound) : property(parameter, type, asked));
        }
    }

    /** A loop in the statement can give the elements of a list any name. */
    private void bindEach(Parameter parameter) {
        String type = qualified(parameter.type());
        if (isMany(parameter, type)) {
            use.bindOthers(asked -> asked.contains(".")
                    ? property(parameter, type, asked.substring(asked.indexOf('.') + 1))
                    : Optional.empty());
        }
    }

    private static boolean isMany(Parameter parameter, String type) {
        return ValueListModel.isList(type) || parameter.type().endsWith("[]");
    }

    private Optional<SqlUse.Bound> property(Parameter parameter, String type, String path) {
        String holder = parameter.arguments().size() == 1
                ? qualified(parameter.arguments().get(0))
                : type;
        return new BeanProperties(module)
                .get(holder, path, parameter.name() + "." + path)
                .map(source -> new SqlUse.Bound(source, location.apply(parameter)));
    }

    /** Whether a type is that of one value, which a mapper takes under any name. */
    private static boolean isOne(String type) {
        return (!type.isEmpty() && Character.isLowerCase(type.charAt(0)) && !type.contains("."))
                || (type.startsWith("java.lang.") && !type.equals("java.lang.Object"));
    }

    private String qualified(String type) {
        String one = type.endsWith("[]") ? type.substring(0, type.length() - 2) : type;
        return module.qualified(one, in);
    }

    /** Returns the name that an annotation assigns to a parameter, which may be empty. */
    private Optional<String> name(Parameter parameter, Predicate<String> kind) {
        return parameter.annotations().stream()
                .filter(each -> kind.test(qualified(each.type())))
                .map(each -> module.string(each, "value", in))
                .findFirst();
    }

    /** Returns the member if it is an abstract interface method. */
    public static Optional<InterfaceMethod> at(EnclosingMember place) {
        return place.in().isInterface()
                ? place.method()
                        .filter(method -> method.body().isEmpty())
                        .map(method -> named(place.in(), method, place.epochs()))
                : Optional.empty();
    }

    /** {@code epochs} is the parameters that carry the epoch of the claim. */
    public static InterfaceMethod named(Known known, Method method, Set<Integer> epochs) {
        String type = known.type().qualifiedName();
        return new InterfaceMethod(Names.simple(type) + "." + method.name(), !epochs.isEmpty());
    }
}
