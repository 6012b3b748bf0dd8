// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.28;

// An ERC-20 token with 18 decimals. Its issuer can do what issuers of stablecoins can.
// Token.bin is made by: npx solc@0.8.28 --optimize --bin Token.sol && mv Token_sol_Token.bin Token.bin
contract Token {
    // What a transfer to an address does.
    enum Treatment { Pay, Revert, ReturnFalse }

    string public constant name = "Test Dollar";
    string public constant symbol = "TUSD";
    uint8 public constant decimals = 18;
    uint256 public totalSupply;
    mapping(address => uint256) public balanceOf;
    mapping(address => mapping(address => uint256)) public allowance;

    address private immutable issuer = msg.sender;
    mapping(address => Treatment) private treatments;

    event Transfer(address indexed from, address indexed to, uint256 value);
    event Approval(address indexed owner, address indexed spender, uint256 value);

    constructor() {
        totalSupply = balanceOf[msg.sender] = 1e30;
        emit Transfer(address(0), msg.sender, totalSupply);
    }

    function transfer(address to, uint256 value) external returns (bool) {
        return move(msg.sender, to, value);
    }

    function approve(address spender, uint256 value) external returns (bool) {
        allowance[msg.sender][spender] = value;
        emit Approval(msg.sender, spender, value);
        return true;
    }

    // The issuer needs no allowance.
    function transferFrom(address from, address to, uint256 value) external returns (bool) {
        if (msg.sender != issuer) allowance[from][msg.sender] -= value;
        return move(from, to, value);
    }

    function transferToEach(uint256 value, address[] calldata recipients) external {
        for (uint256 i = 0; i < recipients.length; i++) require(move(msg.sender, recipients[i], value));
    }

    function treat(address recipient, Treatment treatment) external {
        require(msg.sender == issuer, "not the issuer");
        treatments[recipient] = treatment;
    }

    function move(address from, address to, uint256 value) private returns (bool) {
        require(treatments[to] != Treatment.Revert, "recipient is blocked");
        if (treatments[to] == Treatment.ReturnFalse) return false;
        require(balanceOf[from] >= value, "amount exceeds balance");
        balanceOf[from] -= value;
        balanceOf[to] += value;
        emit Transfer(from, to, value);
        return true;
    }
}
