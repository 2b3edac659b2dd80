/** Reads the settings of Flyway and Liquibase from the POM, Spring Boot's configuration and their own files. */
@NullMarked
package dev.fencing.input.config;

import org.jspecify.annotations.NullMarked;
