package dev.fencing.code.checks;

import dev.fencing.budget.Budget;
import dev.fencing.code.checks.entities.EntityCheck;
import dev.fencing.code.checks.file.EvaluatedMember;
import dev.fencing.code.checks.jobs.EffectCheck;
import dev.fencing.code.dataflow.EvaluatedBody;
import dev.fencing.code.dataflow.ExpressionEvaluator;
import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.dataflow.StringTemplates;
import dev.fencing.code.heuristics.MessageLists;
import dev.fencing.code.heuristics.SqlValues;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.mapping.SqlProviders;
import dev.fencing.code.queries.AnnotationSql;
import dev.fencing.code.queries.StatementParameters;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.state.Permissions.Rights;
import dev.fencing.code.state.Problem;
import dev.fencing.code.state.Receiver;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.types.Usages;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Notation;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.sql.SqlText;
import dev.fencing.table.Declarations;
import dev.fencing.table.MappedClass;
import dev.fencing.text.Expansion;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Evaluates the fields, initializers, methods and annotations of a file. */
public final class FileEvaluator {

    private final ProgramIndex module;
    private final SourceFile file;
    private final Declarations declarations;
    private final Predicate<Span> demanded;
    private final LocalDate today;
    /** The mapper methods whose update count must be tested. */
    private final Set<String> answering;

    private final List<EvaluatedMember> members = new ArrayList<>();
    private final List<Allowance> allowances = new ArrayList<>();

    public FileEvaluator(ProgramContext program, SourceFile file, Predicate<Span> demanded) {
        this.demanded = demanded;
        this.answering = program.answering();
        this.module = program.module();
        this.file = file;
        this.declarations = program.declarations();
        this.today = program.today();
    }

    /** Evaluates and returns the selected members. */
    public List<EvaluatedMember> read() {
        for (TypeDeclaration type : file.types()) {
            type(type, List.of());
        }
        return members;
    }

    /** All allowances in the file, in the order of the source. */
    public List<Allowance> allowances() {
        return allowances;
    }

    private void type(TypeDeclaration type, List<Allowance> around) {
        Known known = new Known(file, type);
        List<Allowance> here = with(around, type.annotations(), known);
        EnclosingMember nowhere = place(known, Optional.empty(), Permissions.NONE, here);
        Member whole = Member.initializers(known);
        body(whole, nowhere, evaluator -> annotations(evaluator, type.annotations(), Optional.empty()));
        mapping(whole, here);
        Set<Span> words = MessageLists.words(type, module.sql());
        for (Field field : type.fields()) {
            if (!demanded.test(field.span())
                    || (field.annotations().isEmpty()
                            && field.initializer()
                                    .filter(value -> !(value instanceof Expression.Value))
                                    .isEmpty())) {
                continue;
            }
            Member member = Member.of(new KnownField(known, field));
            // Finding the users of a field scans the module, and only matters if it can hold a write.
            Rights rights = field.initializer().filter(Demand::mayWrite).isPresent()
                    ? Permissions.of(module).rights(member)
                    : Permissions.NONE;
            List<Allowance> ofField = with(here, field.annotations(), known);
            EnclosingMember place = place(known, Optional.empty(), rights, ofField);
            ofProvider(member, field.annotations(), ofField);
            body(member, place, evaluator -> {
                annotations(evaluator, field.annotations(), Optional.empty());
                new EntityCheck(module, declarations)
                        .relation(evaluator.body(), field.annotations(), field.type(), field.arguments());
                field(evaluator, new KnownField(known, field));
                MessageLists.markMessage(words, evaluator.body().uses());
            });
        }
        for (Statement.Block block : type.initializers()) {
            body(Member.of(known, block), nowhere, evaluator -> evaluator.code().initializer(block));
        }
        for (Method method : type.methods()) {
            if (!demanded.test(method.span())) {
                continue;
            }
            Member member = new Member(known, method);
            Rights rights = Permissions.of(module).rights(member);
            List<Allowance> ofMethod = with(here, method.annotations(), known);
            EnclosingMember place = place(known, Optional.of(method), rights, ofMethod);
            ofProvider(member, method.annotations(), ofMethod);
            body(member, place, evaluator -> {
                annotations(evaluator, method.annotations(), Optional.of(method));
                method.parameters().forEach(each -> annotations(evaluator, each.annotations(), Optional.empty()));
                if (method.isVoid() && answering.contains(type.qualifiedName() + "." + method.name())) {
                    evaluator.body().problems().add(Problem.returnsNoCount(method.span(), method.name()));
                }

                evaluator.code().method(method, EvaluatedBody.parameters(module, place));
                SqlProviders.of(module)
                        .usersOf(known, method)
                        .forEach(user -> evaluator.body().uses().forEach(use -> provided(use, user)));
                if (Permissions.of(module).handles(member)) {
                    new EffectCheck(evaluator.body()).check();
                }
            });
        }
        type.types().forEach(inner -> type(inner, here));
    }

    /** Binds the parameters of a mapper method to the SQL of its provider. */
    private void provided(SqlUse use, Member user) {
        Set<Integer> epochs = module.methods().callee(user).epochs();
        StatementParameters.bind(use, module, user.in(), epochs, user.method());
    }

    private void body(Member member, EnclosingMember place, Consumer<ExpressionEvaluator> code) {
        Budget budget = new Budget();
        members.add(new EvaluatedMember(
                member,
                place,
                budget,
                budget.run(() -> bodies(place, code, false)).orElse(List.of()),
                () -> bodies(place, code, true)));
    }

    private List<MethodState> bodies(EnclosingMember place, Consumer<ExpressionEvaluator> code, boolean seeksNames) {
        MethodState general = evaluate(place, Optional.empty(), code, seeksNames);
        boolean perSubclass = general.receiver().isNeeded()
                && general.uses().stream()
                        .anyMatch(use -> use.isRun() || SqlValues.isWrite(new Value.Text(use.text())));
        List<Known> receivers = perSubclass
                ? Stream.concat(Stream.of(place.in()), module.implementations().subclasses(place.className()).stream())
                        .filter(type -> !type.isAbstract())
                        .toList()
                : List.of();
        return receivers.isEmpty()
                ? List.of(general)
                : receivers.stream()
                        .filter(type -> inherits(type, place))
                        .map(type -> evaluate(place, Optional.of(type), code, seeksNames))
                        .toList();
    }

    /**
     * Whether the code can run for a subclass: it is not overridden, or the subclass calls it through {@code super}.
     */
    private boolean inherits(Known type, EnclosingMember place) {
        Method method = place.method().orElse(null);
        if (type.isSame(place.in())
                || method == null
                || method.isPrivate()
                || method.name().equals("<init>")) {
            return true;
        }
        boolean callsSuper = module.mentions()
                .find(method.name(), type.file())
                .anyMatch(use -> type.type().span().contains(use.at().span())
                        && Trees.children(use.at()).stream()
                                .anyMatch(each -> each instanceof Expression target
                                        && Trees.nameOf(target).equals("super")));
        Member inherited = new Member(place.in(), method);
        return callsSuper
                || type.type().methods().stream()
                        .noneMatch(each -> module.methods().overrides(new Member(type, each), inherited));
    }

    private MethodState evaluate(
            EnclosingMember place, Optional<Known> receiver, Consumer<ExpressionEvaluator> code, boolean seeksNames) {
        MethodState body = new MethodState(module, place, new Receiver(receiver), seeksNames);
        ExpressionEvaluator evaluator = new ExpressionEvaluator(body, new FieldValues(module));
        code.accept(evaluator);
        evaluator.assignedFields().end();
        return body;
    }

    private EnclosingMember place(Known in, Optional<Method> method, Rights rights, List<Allowance> here) {
        Set<Integer> epochs = new HashSet<>();
        Set<Integer> given = new HashSet<>();
        if (method.isPresent()) {
            Callee itself = module.methods().callee(in, method.get());
            Optional<Callee> declared = module.methods().declared(in, method.get());
            epochs.addAll(itself.epochs());
            declared.ifPresent(each -> epochs.addAll(each.epochs()));
            given.addAll(itself.texts());
            declared.ifPresent(each -> given.addAll(each.texts()));
            given.addAll(StringTemplates.ofPrivate(module, itself).executed());
            given.addAll(StringTemplates.ofPrivate(module, itself).joined());
        }
        boolean helper = method.filter(Method::isPrivate).isPresent() && rights.inherited();
        return new EnclosingMember(in, method, rights.permission(), rights.claims(), epochs, given, helper, here);
    }

    private List<Allowance> with(List<Allowance> around, List<Annotation> annotations, Known in) {
        List<Allowance> own = Allowance.in(annotations, in, module, declarations, today);
        allowances.addAll(own);
        List<Allowance> all = new ArrayList<>(own);
        all.addAll(around);
        return all;
    }

    /** Constants, and private fields whose values are all known, are checked where they are used. */
    private void field(ExpressionEvaluator evaluator, KnownField field) {
        if (field.field().initializer().isEmpty()) {
            return;
        }
        Expression initializer = field.field().initializer().get();
        evaluator
                .body()
                .code()
                .add(
                        Callbacks.returnsNothing(field.field().type())
                                ? new Statement.Run(initializer.span(), initializer)
                                : new Statement.Return(initializer.span(), Optional.of(initializer)));
        Value value = evaluator.read(initializer);
        boolean usedElsewhere = field.field().isPrivate()
                || field.field().isPublic()
                || (FieldValues.isText(field)
                        && new Usages(module).reads(field).findAny().isPresent());
        boolean allowed = module.names(file).has(field.field().annotations(), "UnfencedWriteAllowed");
        boolean kept = FieldValues.isText(field)
                || evaluator.fields().assignedStrings(field).isPresent();
        if (!kept || !usedElsewhere || allowed) {
            evaluator.consume(value, initializer.span(), field.field().name());
        }
    }

    private void annotations(ExpressionEvaluator evaluator, List<Annotation> annotations, Optional<Method> method) {
        new AnnotationSql(module, evaluator).read(annotations, method);
    }

    /** Evaluates the entity mapping of a class and the SQL in its annotations. */
    private void mapping(Member whole, List<Allowance> here) {
        Known known = whole.in();
        body(whole, anywhere(known, here), evaluator -> {
            new AnnotationSql(module, evaluator).readElsewhere(known.type().annotations());
            boolean flushed = evaluator.body().uses().stream()
                            .filter(sql -> sql.is(SqlUse.Trait.RUN_BY_PROVIDER))
                            .anyMatch(this::isFenced)
                    || module.mapped(known.type().qualifiedName())
                            .flatMap(MappedClass::update)
                            .filter(this::isFenced)
                            .isPresent();
            EntityCheck check = new EntityCheck(module, declarations);
            check.type(evaluator.body(), known, flushed);
            for (Method method : known.type().methods()) {
                check.relation(evaluator.body(), method.annotations(), method.result(), method.resultArguments());
                check.derived(evaluator, known, method);
            }
        });
    }

    /** Evaluates the custom SQL that replaces the generated statements for a property. */
    private void ofProvider(Member member, List<Annotation> annotations, List<Allowance> here) {
        if (!annotations.isEmpty()) {
            body(
                    member,
                    anywhere(member.in(), here),
                    evaluator -> new AnnotationSql(module, evaluator).readElsewhere(annotations));
        }
    }

    /** SQL that the JPA provider executes has no calling method, so it needs no permission. */
    private EnclosingMember anywhere(Known known, List<Allowance> here) {
        Permission all = new Permission.FencedWrite(List.of(), known.type().qualifiedName());
        return place(known, Optional.empty(), new Rights(all, false, false), here);
    }

    private boolean isFenced(SqlUse use) {
        return Expansion.of(use.text()).stream().allMatch(each -> isFenced(each.atUse()));
    }

    private boolean isFenced(SqlText update) {
        JavaPlace anywhere =
                new JavaPlace(new Permission.FencedWrite(List.of(), ""), false, false, true, Bindings.unknown());
        CheckResult found = new SqlChecker(declarations, today)
                .java(file.path(), module.sql().parse(update), anywhere, Notation.SQL);
        return found.isAccepted()
                && found.sites().stream().anyMatch(site -> site.kind().equals("UPDATE"));
    }
}
