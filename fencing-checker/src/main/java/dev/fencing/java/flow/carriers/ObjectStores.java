package dev.fencing.java.flow.carriers;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the object into one that already exists, and so to the other references to that one. Where the search finds
 * no {@code new} for it, as for an injected bean, the field counts for all instances of its class.
 */
final class ObjectStores {

    private record Visit(Optional<SearchPlace> object, Optional<String> field) {}

    private final ForeignFlow flow;
    private final Set<Visit> seen = new HashSet<>();

    ObjectStores(ForeignFlow flow) {
        this.flow = flow;
    }

    void clear() {
        seen.clear();
    }

    void into(SearchPlace container) {
        change(container, Optional.empty());
    }

    void inField(SearchPlace object, KnownField field) {
        flow.holders.add(field);
        if (field.isStatic()) {
            everywhere(field);
        } else {
            change(object, Optional.of(field));
            inInnerClasses(field);
        }
    }

    void everywhere(KnownField field) {
        if (seen.add(new Visit(Optional.empty(), Optional.of(field.qualifiedName())))) {
            new BackwardSteps(flow).reads(field).forEach(flow::reach);
        }
    }

    /** Accounts for a wrapper that may arrive anywhere, as an exception does. */
    void inEveryInstance(StaticType type) {
        new EpochObjects(flow.module)
                .fields(type.name())
                .filter(flow.holders::has)
                .forEach(this::everywhere);
    }

    /** Accounts for the result of a bean method, which Spring may inject anywhere. */
    void inBean(SearchPlace bean) {
        inEveryInstance(bean.type());
        Member method = bean.frame().member();
        StaticType declared = new TypeScope(flow.module, method).result(method.method());
        if (declared.isContainer() || Lambdas.isClosure(bean.at())) {
            injectedAs(declared).forEach(this::everywhere);
        }
    }

    /** Returns the field that a generated constructor with so many parameters assigns from one of them. */
    Optional<KnownField> component(String type, int count, int position) {
        return flow.module
                .signature(type)
                .flatMap(in -> MethodLookup.components(in.type(), count).stream()
                        .skip(position)
                        .findFirst())
                .flatMap(name -> flow.module.fieldSignature(type, name));
    }

    /** {@code inner} is the field of the changed object that leads on, unless that object is a library's. */
    private void change(SearchPlace object, Optional<KnownField> inner) {
        if (seen.add(new Visit(Optional.of(object), inner.map(KnownField::qualifiedName)))) {
            flow.later(() -> apply(object, inner));
        }
    }

    /** The object of an inner class reads the fields of its outer one without naming that. */
    private void inInnerClasses(KnownField field) {
        flow.module
                .mentions()
                .find(field.field().name(), field.in().file())
                .filter(use ->
                        use.member().className().startsWith(field.in().type().qualifiedName() + "."))
                .map(flow.frames::open)
                .filter(use -> use.frame()
                        .types()
                        .ownField(use.at())
                        .filter(found -> found.in().isSame(field.in()))
                        .isPresent())
                .forEach(flow::reach);
    }

    private void apply(SearchPlace object, Optional<KnownField> inner) {
        SearchFrame frame = object.frame();
        Optional<KnownField> field = object.field();
        if (inner.isEmpty() && flow.module.type(object.type().name()).isPresent()) {
            // The class extends a library's container.
            flow.holders.add(object.type().name());
        }
        if (Trees.isItself(object.at())) {
            ofSelf(frame, inner);
        } else if (object.at() instanceof Expression.New || object.at() instanceof Expression.Array) {
            flow.reach(object);
        } else if (field.isPresent()
                && !(object.at() instanceof Expression.Call call
                        && frame.types().passesValue(call))) {
            ofField(object, field.get(), inner);
        } else {
            frame.syntax().usesOf(object.at()).forEach(use -> flow.reach(frame.at(use)));
            List<SearchPlace> earlier =
                    field.isPresent() ? List.of(object.receiver()) : new BackwardSteps(flow).of(object);
            earlier.forEach(each -> change(each, inner));
            if (earlier.isEmpty() && frame.types().builtBy(object.at()).isEmpty()) {
                inner.ifPresent(this::everywhere);
            }
        }
    }

    private void ofSelf(SearchFrame frame, Optional<KnownField> inner) {
        if (frame.isOpen()) {
            inner.ifPresent(this::everywhere);
            return;
        }
        flow.reach(frame.self());
        for (SearchPlace site : flow.frames.callers(frame)) {
            if (site.call().name().equals(BodySyntax.CONSTRUCTOR)) {
                flow.reach(site);
            } else if (site.call().name().equals(frame.member().method().name())
                    || site.call().receiver().isEmpty()) {
                change(site.receiver(), inner);
            } else {
                // A library has called the method.
                inner.ifPresent(this::everywhere);
            }
        }
    }

    private void ofField(SearchPlace access, KnownField field, Optional<KnownField> inner) {
        List<SearchPlace> values = new BackwardSteps(flow).of(field);
        boolean isOwned = !values.isEmpty() && values.stream().allMatch(each -> each.at() instanceof Expression.New);
        if (inner.isPresent() && !isOwned) {
            everywhere(inner.get());
            return;
        }
        inField(access.receiver(), field);
        if (!isOwned) {
            values.forEach(this::into);
            sameBean(field).forEach(this::everywhere);
        }
    }

    /** A queue that is injected into one bean may be injected into others. */
    private Stream<KnownField> sameBean(KnownField field) {
        StaticType type = flow.holders.typeOf(field);
        return type.isContainer() && !field.field().arguments().isEmpty() && isInjected(field)
                ? injectedAs(type)
                : Stream.empty();
    }

    private Stream<KnownField> injectedAs(StaticType type) {
        return flow.module
                .allTypes()
                .flatMap(Known::fields)
                .filter(each ->
                        each.field().arguments().isEmpty() == type.arguments().isEmpty()
                                && flow.holders.typeOf(each).equals(type)
                                && isInjected(each));
    }

    private boolean isInjected(KnownField field) {
        return new BackwardSteps(flow)
                        .of(field).stream()
                                .allMatch(value -> value.at() instanceof Expression.Name
                                        && new BackwardSteps(flow).of(value).isEmpty())
                && field.in().type().kind() == TypeDeclaration.Kind.CLASS;
    }
}
