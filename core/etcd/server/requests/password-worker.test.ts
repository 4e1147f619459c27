/** Tests password hashing in the worker thread. */
import { afterAll, describe, expect, it } from "vitest";
import { PasswordWorker } from "./password-worker.ts";

const passwords = new PasswordWorker();
afterAll(() => passwords.close());

const matches = (hash: string, password: string): Promise<boolean> => passwords.matches(Buffer.from(hash), password);

describe("bcrypt", () => {
  // test vectors from OpenBSD's and Openwall's implementations
  it.each([
    ["$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW", "U*U"],
    ["$2a$05$XXXXXXXXXXXXXXXXXXXXXOAcXxm9kjPGEMsLznoKqmqw7tc8WCx4a", "U*U*U"],
    ["$2a$05$CCCCCCCCCCCCCCCCCCCCC.7uG0VCzI2bS7j6ymqJi9CdcdxiRTWNy", ""],
    [
      "$2a$05$abcdefghijklmnopqrstuu5s2v8.iXieOjg/.AySBTTZIIVFJeBui",
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789chars after 72 are ignored",
    ],
    ["$2b$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW", "U*U"],
    ["$2y$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW", "U*U"],
    ["$2a$06$fPIsBO8qRqkjj273rfaOI.HtSV9jLDpTbZn782DC6/t7qT67P6FfO", "~!@#$%^&*()      ~!@#$%^&*()PNBFRD"],
  ])("accepts %s", async (hash, password) => {
    expect([await matches(hash, password), await matches(hash, `x${password}`)]).toEqual([true, false]);
  });

  // made by Go's golang.org/x/crypto/bcrypt
  it.each([
    ["", "$2a$04$lTClzw32VQK4hYE4dWiBl.9IXqs.icXOCgiTV37T9xX1YoMFq2l4i"],
    ["rootpw", "$2a$04$g5t5d1PW60w25C6g3RaR/.cK/Wube9oSZTFvKur/JO8ET1G4H1t/O"],
    ["pässwörd", "$2a$04$u7zMOpjDl4MRDE1mho6rL.gy7Ycpcry.Cxr1.hsNDFqZ6tyTsqEoi"],
    [
      "012345678901234567890123456789012345678901234567890123456789012345678901",
      "$2a$04$TPaYWTeDY7lbsJCMsnfXb.mXQsqTs56RruFacxlyyCw3jdquHF6NC",
    ],
  ])("verifies the password %s against Go's hash", async (password, hash) => {
    expect(await matches(hash, password)).toBe(true);
  });

  it("writes hashes as Go does, and reads them again", async () => {
    const hash = (await passwords.hash("secret", 4)).toString();
    expect(hash).toMatch(/^\$2a\$04\$[./A-Za-z0-9]{53}$/);
    expect([await matches(hash, "secret"), await matches(hash, "Secret")]).toEqual([true, false]);
  });

  it("rejects a new password over 72 bytes with Go's error message", async () => {
    await expect(passwords.hash("ä".repeat(37), 4)).rejects.toThrow("bcrypt: password length exceeds 72 bytes");
  });

  it.each([
    "",
    "$2a$10$short",
    "$1$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW",
    "$2a$03$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW",
    "$2a$32$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW",
  ])("matches no password against %j", async (text) => expect(await matches(text, "U*U")).toBe(false));
});

it("a closed worker returns an error", async () => {
  const closed = new PasswordWorker();
  await closed.close();
  await expect(closed.hash("a", 4)).rejects.toThrow("server stopped");
});
