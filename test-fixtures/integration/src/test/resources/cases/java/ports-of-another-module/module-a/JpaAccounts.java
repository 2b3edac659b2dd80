package com.example.bank;

import org.springframework.data.jpa.repository.JpaRepository;

public interface JpaAccounts extends Accounts, JpaRepository<Account, Long> {}
