package dev.fencing.java.program.classpath;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.TypeParameter;
import dev.fencing.java.syntax.tree.WrittenType;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;

/** Converts compiled classes to declarations with qualified names and without method bodies. */
public final class ClassSignatures {

    private static final Span NOWHERE = new Span(0, 0);

    private ClassSignatures() {}

    /** Whether the class is mapped to a table, or is extended or embedded by such classes. */
    static boolean isMapped(TypeElement type) {
        return annotations(type).stream().anyMatch(each -> EntityMapping.isKnown(each.type()));
    }

    public static TypeDeclaration of(TypeElement type) {
        List<Field> fields = new ArrayList<>();
        List<Method> methods = new ArrayList<>();
        for (Element member : type.getEnclosedElements()) {
            if (member instanceof ExecutableElement method) {
                methods.add(method(method));
            } else if (member instanceof VariableElement
                    && member.getKind().isField()
                    && !member.getModifiers().contains(Modifier.STATIC)) {
                fields.add(new Field(
                        NOWHERE,
                        name(member.asType()),
                        arguments(member.asType()),
                        member.getSimpleName().toString(),
                        Field.Visibility.PACKAGE,
                        member.getModifiers().contains(Modifier.FINAL),
                        Optional.empty(),
                        member.getModifiers().contains(Modifier.TRANSIENT)
                                ? List.of(new Annotation(NOWHERE, "Transient", Map.of()))
                                : annotations(member)));
            }
        }
        return new TypeDeclaration(
                NOWHERE,
                type.getKind().isInterface() ? TypeDeclaration.Kind.INTERFACE : TypeDeclaration.Kind.CLASS,
                type.getSimpleName().toString(),
                type.getQualifiedName().toString(),
                variables(type.getTypeParameters()),
                written(supertypes(type)),
                annotations(type),
                fields,
                methods,
                List.of(),
                List.of());
    }

    /** Returns an enum with its constants, as a source declares them, but without their arguments. */
    public static TypeDeclaration ofEnum(TypeElement type) {
        TypeDeclaration plain = of(type);
        Expression created =
                new Expression.New(NOWHERE, plain.qualifiedName(), List.of(), Optional.empty(), CompilerFacts.NONE);
        List<Field> fields = new ArrayList<>(plain.fields());
        for (Element member : type.getEnclosedElements()) {
            if (member.getKind() == ElementKind.ENUM_CONSTANT) {
                fields.add(new Field(
                        NOWHERE,
                        plain.name(),
                        List.of(),
                        member.getSimpleName().toString(),
                        Field.Visibility.PACKAGE,
                        true,
                        Optional.of(created),
                        annotations(member)));
            }
        }
        return new TypeDeclaration(
                NOWHERE,
                TypeDeclaration.Kind.ENUM,
                plain.name(),
                plain.qualifiedName(),
                List.of(),
                written(type.getInterfaces()),
                plain.annotations(),
                fields,
                plain.methods(),
                List.of(),
                List.of());
    }

    static List<TypeMirror> supertypes(TypeElement type) {
        List<TypeMirror> supertypes = new ArrayList<>(type.getInterfaces());
        supertypes.add(0, type.getSuperclass());
        supertypes.removeIf(each -> !(each instanceof DeclaredType));
        return supertypes;
    }

    static Method method(ExecutableElement method) {
        List<Parameter> parameters = new ArrayList<>();
        for (VariableElement each : method.getParameters()) {
            boolean many = method.isVarArgs()
                    && parameters.size() == method.getParameters().size() - 1;
            parameters.add(new Parameter(
                    NOWHERE,
                    name(each.asType()),
                    arguments(each.asType()),
                    each.getSimpleName().toString(),
                    many,
                    annotations(each)));
        }
        return new Method(
                NOWHERE,
                method.getSimpleName().toString(),
                variables(method.getTypeParameters()),
                name(method.getReturnType()),
                arguments(method.getReturnType()),
                parameters,
                method.getThrownTypes().stream().map(ClassSignatures::name).toList(),
                method.getModifiers().contains(Modifier.PRIVATE),
                annotations(method),
                Optional.empty());
    }

    private static List<TypeParameter> variables(List<? extends TypeParameterElement> variables) {
        return variables.isEmpty()
                ? List.of()
                : variables.stream()
                        .map(each -> new TypeParameter(each.getSimpleName().toString(), written(each.getBounds())))
                        .toList();
    }

    /** Supertypes or bounds as source code lists them, without the implicit {@code Object}. */
    private static List<WrittenType> written(List<? extends TypeMirror> types) {
        return types.stream()
                .filter(each -> !name(each).equals("java.lang.Object"))
                .map(each -> new WrittenType(name(each), arguments(each)))
                .toList();
    }

    private static List<String> arguments(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? ClassPath.unlessMissing(() -> declared.getTypeArguments().stream()
                                .map(ClassSignatures::name)
                                .toList())
                        .orElse(List.of())
                : List.of();
    }

    static String name(TypeMirror type) {
        if (type instanceof WildcardType wildcard) {
            return Optional.ofNullable(wildcard.getExtendsBound())
                    .or(() -> Optional.ofNullable(wildcard.getSuperBound()))
                    .map(ClassSignatures::name)
                    .orElse(WrittenType.ANY);
        } else if (type instanceof ArrayType array) {
            return name(array.getComponentType()) + "[]";
        } else if (type instanceof DeclaredType declared) {
            return ((TypeElement) declared.asElement()).getQualifiedName().toString();
        }
        return type instanceof TypeVariable variable
                ? variable.asElement().getSimpleName().toString()
                : type.getKind().name().toLowerCase(Locale.ROOT);
    }

    public static List<Annotation> annotations(Element element) {
        List<? extends AnnotationMirror> mirrors = element.getAnnotationMirrors();
        return mirrors.isEmpty()
                ? List.of()
                : mirrors.stream().map(ClassSignatures::annotation).toList();
    }

    static Annotation annotation(AnnotationMirror mirror) {
        Map<String, Expression> values = new LinkedHashMap<>();
        mirror.getElementValues()
                .forEach((element, value) -> values.put(element.getSimpleName().toString(), value(value.getValue())));
        return new Annotation(NOWHERE, name(mirror.getAnnotationType()), values);
    }

    private static Expression value(Object value) {
        if (value instanceof List<?> array) {
            return new Expression.Array(
                    NOWHERE,
                    array.stream()
                            .map(each -> value(((AnnotationValue) each).getValue()))
                            .toList());
        } else if (value instanceof AnnotationMirror inner) {
            return new Expression.Annotated(NOWHERE, annotation(inner));
        } else if (value instanceof VariableElement constant) {
            return new Expression.Name(NOWHERE, constant.getSimpleName().toString(), CompilerFacts.NONE);
        } else if (value instanceof TypeMirror literal) {
            return new Expression.ClassLiteral(NOWHERE, name(literal));
        }
        return value instanceof String text
                ? new Expression.Text(NOWHERE, SqlText.of(text))
                : new Expression.Value(NOWHERE, String.valueOf(value));
    }
}
