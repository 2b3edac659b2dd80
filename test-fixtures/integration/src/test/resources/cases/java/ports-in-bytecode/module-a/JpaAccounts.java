package com.example.bank;

import org.springframework.data.jpa.repository.JpaRepository;

public interface JpaAccounts extends Accounts, Hints, JpaRepository<Account, Long> {}
