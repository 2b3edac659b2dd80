package com.example;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** The example of docs/operations.md. */
@Configuration
class OperatorSecurity {

    @Bean
    @Order(1)
    SecurityFilterChain fencingOperators(HttpSecurity http) throws Exception {
        return http.securityMatcher("/actuator/fencing")
                .authorizeHttpRequests(requests -> requests.anyRequest().hasRole("OPERATOR"))
                // A page of another site cannot send JSON, unless your CORS settings allow it.
                .csrf(csrf -> csrf.ignoringRequestMatchers(request -> "application/json".equals(request.getContentType())))
                .httpBasic(Customizer.withDefaults())
                .build();
    }

    // Any chain switches Boot's default off. Leave this one out only if you have your own.
    @Bean
    SecurityFilterChain otherRequests(HttpSecurity http) throws Exception {
        return http.authorizeHttpRequests(requests -> requests
                        .requestMatchers("/actuator/health/**").permitAll()
                        .anyRequest().authenticated())
                .formLogin(Customizer.withDefaults())
                .httpBasic(Customizer.withDefaults())
                .build();
    }
}
