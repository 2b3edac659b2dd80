/** The settings of Flyway and Liquibase, from the pom, Spring Boot and their own files. */
@NullMarked
package dev.fencing.input.config;

import org.jspecify.annotations.NullMarked;
