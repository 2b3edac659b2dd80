package com.example.shop;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableScheduling
public class ShopApplication {

    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    /** Reads lines such as {@code tea,450}. */
    @Bean
    PriceFeed priceFeed(@Value("${shop.price-file}") String file) {
        return () -> Files.readAllLines(Path.of(file)).stream()
                .map(line -> line.split(",", 2))
                .collect(Collectors.toMap(fields -> fields[0], fields -> Integer.valueOf(fields[1])));
    }
}
