package dev.fencing.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Exempts a method from its class's {@link CheckReturnValue}. Error Prone recognises both by their simple names. */
@Target(ElementType.METHOD)
@interface CanIgnoreReturnValue {}
