package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.IgnoresSql;
import dev.fencing.java.libraries.Operation.Returns;

/** Test frameworks. They compare or display strings and never execute them. */
final class Assertions {

    private static final String ASSERTJ = "org.assertj.core.api.";
    private static final String ASSERT = ASSERTJ + "AbstractAssert";
    private static final String TRUTH = "com.google.common.truth.";

    static final Library LIBRARY = Library.named("Assertions")
            .types(
                    "org.junit.jupiter.api.Assertions",
                    "org.junit.jupiter.api.Assumptions",
                    "org.junit.jupiter.api.DynamicContainer",
                    "org.junit.jupiter.api.DynamicTest",
                    "org.junit.Assert",
                    "org.junit.Assume",
                    "junit.framework.TestCase",
                    "org.testng.Assert",
                    "org.hamcrest.CoreMatchers",
                    "org.hamcrest.MatcherAssert",
                    "org.hamcrest.Matchers",
                    "org.mockito.ArgumentMatchers",
                    "org.mockito.AdditionalMatchers")
            .method(new IgnoresSql(), "*")
            .types(
                    ASSERTJ + "Assertions",
                    ASSERTJ + "AssertionsForClassTypes",
                    ASSERTJ + "AssertionsForInterfaceTypes",
                    ASSERTJ + "AbstractSoftAssertions",
                    ASSERTJ + "BDDAssertions",
                    ASSERTJ + "SoftAssertions",
                    ASSERTJ + "StandardSoftAssertionsProvider",
                    ASSERTJ + "Assert",
                    ASSERTJ + "Descriptable",
                    ASSERTJ + "ThrowableTypeAssert",
                    ASSERT)
            .method(new IgnoresSql(), "*")
            .method(new Returns(ASSERT), "*")
            .types(TRUTH + "Truth", TRUTH + "StandardSubjectBuilder", TRUTH + "Subject")
            .method(new IgnoresSql(), "*")
            .method(new Returns(TRUTH + "Subject"), "*")
            .build();

    private Assertions() {}
}
