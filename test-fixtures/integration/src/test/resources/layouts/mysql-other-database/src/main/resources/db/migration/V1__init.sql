CREATE DATABASE `shop-eu`;
CREATE TABLE `shop-eu`.Wallet (id BIGINT PRIMARY KEY, balance BIGINT);
